"""Where the cluster would run each resource, where it may not, and why: an evaluation of one moment's CIB.

It follows the algorithms of Pacemaker's scheduler, https://github.com/ClusterLabs/pacemaker: copyright 2004-2026 the
Pacemaker project contributors, under GPL-2.0-or-later (lib/pacemaker) and LGPL-2.1-or-later (lib/pengine).
"""
