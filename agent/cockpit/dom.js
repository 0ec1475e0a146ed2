// SPDX-License-Identifier: GPL-2.0-or-later
// Builds and updates elements. Every string becomes a text node or the value of an attribute, never markup.

/**
 * The content security policy forbids the attribute "style", but not the style object.
 * @param {Element} element
 * @param {string} name
 * @param {string} value
 */
function setAttribute(element, name, value) {
	if (name === "style") {
		/** @type {HTMLElement} */ (element).style.cssText = value;
	} else {
		element.setAttribute(name, value);
	}
}

/**
 * @param {Element} element
 * @param {Record<string, string | number>} attributes
 * @param {Child[]} children
 */
function fill(element, attributes, children) {
	for (const [name, value] of Object.entries(attributes)) {
		setAttribute(element, name, String(value));
	}
	for (const child of children) {
		if (child) {
			element.append(child);
		}
	}
	return element;
}

/**
 * @param {string} tag
 * @param {string | Record<string, string | number>} attributes A string is the class.
 * @param {...Child} children
 */
export function html(tag, attributes, ...children) {
	return fill(document.createElement(tag), typeof attributes === "string" ? { class: attributes } : attributes, children);
}

/**
 * @param {string} tag
 * @param {Record<string, string | number>} attributes
 * @param {...Child} children
 */
export function svg(tag, attributes, ...children) {
	return fill(document.createElementNS("http://www.w3.org/2000/svg", tag), attributes, children);
}

/**
 * Gives `parent` these children, but keeps the nodes that it has, so that focus, selection and scrolling outlast an update.
 * @param {Element} parent
 * @param {Child[]} children
 */
export function update(parent, children) {
	const wanted = children.flatMap(child => (!child ? [] : typeof child === "string" ? [new Text(child)] : [child]));
	const present = Array.from(parent.childNodes);

	wanted.forEach((node, index) => {
		const old = present[index];

		if (!old) {
			parent.append(node);
		} else if (old instanceof Element && node instanceof Element && old.tagName === node.tagName) {
			updateAttributes(old, node);
			update(old, Array.from(node.childNodes));
		} else if (!old.isEqualNode(node)) {
			old.replaceWith(node);
		}
	});
	present.slice(wanted.length).forEach(node => node.remove());
}

/**
 * @param {Element} element
 * @param {Element} model
 */
function updateAttributes(element, model) {
	element.getAttributeNames().filter(name => !model.hasAttribute(name)).forEach(name => element.removeAttribute(name));
	for (const { name, value } of model.attributes) {
		if (element.getAttribute(name) !== value) {
			setAttribute(element, name, value);
		}
	}
}

/** @param {string} selector */
export function find(selector) {
	const element = document.querySelector(selector);

	if (!(element instanceof HTMLElement)) {
		throw new Error(`index.html has no ${selector}`);
	}
	return element;
}
