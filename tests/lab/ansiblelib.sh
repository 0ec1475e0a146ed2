# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# Runs the playbooks of the installed collection against the nodes of a lab. A test sets ANSIBLE_WORK to a directory, and
# LAB_PROGRAM to the lab's command, and writes the inventory to $ANSIBLE_WORK/inventory.yml.

command -v ansible-playbook >/dev/null || skip "needs ansible-core (make deps)"

collection_install() {
	make -s -C "$TREE" install-ansible DESTDIR="$ANSIBLE_WORK" PREFIX=/usr
}

play() {	# play PLAYBOOK [OPTION...]
	LAB=$LAB LAB_PROGRAM=$LAB_PROGRAM LC_ALL=C.UTF-8 ANSIBLE_HOME=$ANSIBLE_WORK/home ANSIBLE_PIPELINING=1 \
		ANSIBLE_COLLECTIONS_PATH=$ANSIBLE_WORK/usr/share/ansible/collections ANSIBLE_SSH_EXECUTABLE=$TEST_DIR/ansible-ssh \
		ANSIBLE_SSH_TRANSFER_METHOD=piped ANSIBLE_PYTHON_INTERPRETER=/usr/bin/python3 ANSIBLE_REMOTE_USER=root \
		ANSIBLE_TIMEOUT=600 ansible-playbook -i "$ANSIBLE_WORK/inventory.yml" "vxha.cluster.$1" "${@:2}" </dev/null 2>&1 |
		tee "$ANSIBLE_WORK/output"
	return "${PIPESTATUS[0]}"
}

play_changes_nothing() {
	play "$@" && grep -q 'changed=0' "$ANSIBLE_WORK/output" && ! grep 'changed=[1-9]' "$ANSIBLE_WORK/output"
}
