# SPDX-License-Identifier: GPL-2.0-or-later
AllCops:
  NewCops: enable
  SuggestExtensions: false
  TargetRubyVersion: 2.7

# A Vagrantfile is one block of declarations.
Metrics/BlockLength:
  Exclude:
    - Vagrantfile
