# frozen_string_literal: true

# SPDX-License-Identifier: GPL-2.0-or-later

# The machines of the lab with their roles, disks and addresses, as they follow from the settings of VxhaLab.
module VxhaMachines
  NETWORKS = %w[vxha-ring vxha-path1 vxha-path2].freeze
  LOCAL_DISKS = %w[d1 d2].freeze

  def local?
    self['STORAGE'] == 'local'
  end

  # The serial numbers of the disks that only this machine has.
  def local_disks(machine)
    local? ? LOCAL_DISKS.map { |disk| "#{machine}-#{disk}" } : []
  end

  def nodes
    (1..self['NODES']).map { |number| "node#{number}" }
  end

  def machines
    local? ? nodes : ['san', *nodes]
  end

  # The scripts in provision/ that a machine runs.
  def roles(machine)
    return %w[san] if machine == 'san'

    machine == nodes.last ? %w[node cluster] : %w[node]
  end

  def interfaces(machine)
    host = 10 + ['san', *nodes].index(machine)
    (local? ? NETWORKS.first(2) : NETWORKS).each_with_index.map do |network, subnet|
      { network: network, ip: "10.93.#{subnet}.#{host}", mac: "52:54:00:93:0#{subnet}:#{host}" }
    end
  end
end
