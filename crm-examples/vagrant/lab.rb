# frozen_string_literal: true

# SPDX-License-Identifier: GPL-2.0-or-later

require 'digest'
require 'fileutils'
require 'json'
require 'openssl'
require_relative 'machines'

# The settings of the lab. They come from the environment, and are remembered while any of the
# lab's machines exists, so that later commands need no variables.
class VxhaLab
  include VxhaMachines

  Error = Class.new(StandardError)

  # A setting that is fixed cannot change while machines exist.
  Setting = Struct.new(:default, :pattern, :expected, :fixed)
  SETTINGS = {
    'STORAGE' => Setting.new('san', /\A(san|local)\z/, 'san or local', true),
    'NODES' => Setting.new('2', /\A[23]\z/, '2 or 3', true),
    'TOOL' => Setting.new('pcs', /\A(pcs|crm)\z/, 'pcs or crm', false),
    'FENCE' => Setting.new('sbd', /\A(sbd|scsi)\z/, 'sbd or scsi', true),
    'BOX' => Setting.new('', /\A\S+\z/, 'the name of a box', true),
    'BOX_URL' => Setting.new('', /./, 'the address or the path of a box', true),
    'DEBS' => Setting.new('build/deb', /./, 'a directory', false),
    'MEMORY' => Setting.new('1536', /\A[1-9]\d{3,5}\z/, 'a number of MiB from 1000', false),
    'CPUS' => Setting.new('2', /\A[1-9]\d?\z/, 'a number from 1 to 99', false),
    'PCSD' => Setting.new('yes', /\A(yes|no)\z/, 'yes or no', false),
    'DRIVER' => Setting.new('kvm', /\A(kvm|qemu)\z/, 'kvm or qemu', true),
    'SLOW' => Setting.new('1', /\A[1-4]\z/, 'a number from 1 to 4', true)
  }.freeze
  NUMBERS = %w[NODES MEMORY CPUS SLOW].freeze
  OWN_BOXES = '/var/cache/vxha-box' # make-box writes them.

  def initialize(state_directory, environment)
    @directory = File.join(state_directory, 'vxha')
    @has_machines = Dir.glob('machines/*/*/id', base: state_directory).any?
    stored = @has_machines ? stored_values : {}
    stored = { 'STORAGE' => 'san' }.merge(stored) unless stored.empty? # An older lab has not stored it.
    @values = SETTINGS.to_h { |name, setting| [name, choose(name, setting, environment[name], stored[name])] }
    settle_local(environment) if local?
  end

  def [](name)
    NUMBERS.include?(name) ? Integer(@values.fetch(name)) : @values.fetch(name)
  end

  # Vagrant fetches a box only if it has none of that name, so each address gets a name of its own.
  def box
    return self['BOX'] unless self['BOX'].empty?

    self['BOX_URL'].empty? ? 'vxha/bookworm' : "vxha-url-#{Digest::SHA256.hexdigest(self['BOX_URL'])[0, 8]}"
  end

  # Without an address Vagrant looks among its own boxes, and then asks its registry.
  def box_url
    self['BOX_URL'].empty? ? own_box : self['BOX_URL']
  end

  def check_box
    return if own_box.nil? || File.exist?(own_box) || @has_machines

    raise Error, "the box #{own_box} is missing. `sudo ./make-box` builds vxha/bookworm, and " \
                 '`sudo ./make-box trixie` builds vxha/trixie. BOX or BOX_URL chooses another.'
  end

  # Each machine gets the files of this directory.
  def upload_directory
    File.join(@directory, 'upload').tap { |directory| FileUtils.mkdir_p(directory) }
  end

  def save
    File.write(File.join(upload_directory, 'vxha-lab.conf'), guest_settings)
    File.write(settings_file, JSON.pretty_generate(@values))
    key = File.join(upload_directory, 'id_ecdsa')
    File.write(key, OpenSSL::PKey::EC.generate('prime256v1').to_pem, perm: 0o600) unless File.exist?(key)
  end

  private

  # Without the storage server there is no quorum device and no shared disk, so only a watchdog can fence a node.
  def settle_local(environment)
    raise Error, 'STORAGE=local needs NODES=3, because it has no quorum device.' if environment['NODES'] == '2'
    raise Error, 'STORAGE=local needs FENCE=sbd: reservations cannot protect a local disk.' if self['FENCE'] != 'sbd'

    @values['NODES'] = '3'
  end

  def own_box
    "#{OWN_BOXES}/#{File.basename(box)}.box" if box.start_with?('vxha/') && self['BOX_URL'].empty?
  end

  def settings_file
    File.join(@directory, 'settings.json')
  end

  def stored_values
    JSON.parse(File.read(settings_file))
  rescue Errno::ENOENT
    {}
  rescue JSON::ParserError
    raise Error, "#{settings_file} is damaged. Remove it, and give the variables of the first `vagrant up` again."
  end

  def choose(name, setting, given, stored)
    return stored || setting.default if given.to_s.empty?
    raise Error, "#{name}=#{given} is not valid: expected #{setting.expected}." unless setting.pattern.match?(given)
    return given unless setting.fixed && stored && stored != given

    raise Error, "the machines were made with #{name}=#{stored}. For #{name}=#{given}, first run `vagrant destroy` " \
                 'without that variable.'
  end

  def storage_settings
    if local?
      disks = LOCAL_DISKS.map { |disk| "#{disk}=/dev/disk/by-id/ata-QEMU_HARDDISK_$HOSTNAME-#{disk}" }
      addresses = nodes.map { |node| interfaces(node).last[:ip] }
      return ['STORAGE=local', %(DISKS="#{disks.join(' ')}"), %(DATA_ADDRESSES="#{addresses.join(' ')}")]
    end
    san, *portals = interfaces('san').map { |nic| nic[:ip] }
    ["QNETD=#{san}", %(PORTALS="#{portals.join(' ')}")]
  end

  def guest_settings
    <<~SETTINGS
      NODES="#{nodes.map { |node| "#{node}=#{interfaces(node).first[:ip]}" }.join(' ')}"
      #{storage_settings.join("\n")}
      #{%w[TOOL FENCE PCSD SLOW].map { |name| "#{name}=#{self[name]}" }.join("\n")}
      DEBS=/opt/vxha-debs
    SETTINGS
  end
end
