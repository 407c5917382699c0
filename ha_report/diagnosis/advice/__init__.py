"""All commands that a report prints, with the sentences that introduce them.

Rules call these functions, or take a fixed command from a file such as `system` or `storage`. Symptoms refer to both by
name; `SITE_ADVICE_FUNCTIONS` in `ha_report/knowledge/symptom_file.py` lists the functions that a site may use. If the cluster's shell
(crm or pcs) is not known, commands are given for both.
"""

# Everything that is imported here is exported.
# mypy: implicit-reexport
# ruff: noqa: F401
from ha_report.cluster.software_versions import has_pacemaker, pacemaker_version
from ha_report.diagnosis.advice.adapt_to_cluster import for_this_cluster
from ha_report.diagnosis.advice.addresses import (
    correct_address,
    correct_netmask,
    set_address,
    shorten_label,
)
from ha_report.diagnosis.advice.constraints import add_colocation, add_order, start_after
from ha_report.diagnosis.advice.doubted_values import correct_parameter
from ha_report.diagnosis.advice.fencing import (
    add_fence_devices,
    confirm_off,
    enable_fence_device,
    fence_again,
    fence_devices_now,
    fencing_history,
    fencing_property,
    installed_fence_agents,
    list_fence_plugs,
    reset_hung_node,
    try_fence_device,
    turn_on_fencing,
)
from ha_report.diagnosis.advice.fixed_commands import (
    cluster_daemons,
    databases,
    fence_devices,
    networking,
    repairs,
    sap,
    services,
    storage,
    system,
    units,
    virtual_machines,
)
from ha_report.diagnosis.advice.logs_and_checks import (
    agent_log,
    check,
    diagnostic_steps,
    journal,
    kernel_log,
    nfs_exports,
    validate,
)
from ha_report.diagnosis.advice.new_disks import initialise_drbd_disk, initialise_sbd_disk
from ha_report.diagnosis.advice.nodes import (
    CHECK_CONFIGURATION,
    COROSYNC_FILES,
    LINKS,
    QUORUM,
    SHOW_TICKETS,
    copy_corosync_files,
    delete_attribute,
    end_standby_step,
    grant_ticket,
    lost_node_steps,
    node_command,
    remove_node_entry,
    require_quorum,
    set_property,
    set_utilization,
    show_configuration,
    show_links,
    show_scores,
    show_utilization,
    start_cluster,
    status_check,
    stop_cluster,
    watch,
    watch_attributes,
    watch_operations,
)
from ha_report.diagnosis.advice.operations import add_monitor, move_monitor, set_timeout
from ha_report.diagnosis.advice.packages_and_files import (
    install_package,
    install_program,
    move_aside,
    move_aside_for_link,
)
from ha_report.diagnosis.advice.repair_by_hand import (
    force_drbd_primary,
    keep_newest_data,
    rebuild_mysql_replica,
    rebuild_replica,
    recover_crashed_primary,
    repair_file_system,
    unlock_postgresql,
)
from ha_report.diagnosis.advice.replicas import (
    alter_galera_account,
    alter_postgresql_role,
    choose_etcd_seed,
    create_postgresql_slot,
    recreate_postgresql_slot,
    replace_redis_data,
)
from ha_report.diagnosis.advice.resources import (
    CLONE_ATTRIBUTES,
    allow_more_time,
    clean_up_step,
    cleanup,
    clear_bans,
    constraints_of,
    delete_parameter,
    locate,
    manage,
    remove_constraint,
    reprobe_command,
    same_for_others_step,
    set_clone_meta,
    set_default,
    set_failure_timeout,
    set_meta,
    set_parameter,
    show_resource,
    start,
    stop,
)
from ha_report.diagnosis.advice.small_repairs import close_key, create_log_directory, enable_httpd_module, unmount_below
from ha_report.diagnosis.advice.tools_and_versions import is_pacemaker_1_0, shells
from ha_report.diagnosis.advice.wal_archives import catch_up_from_archive
