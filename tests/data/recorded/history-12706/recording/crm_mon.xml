<pacemaker-result api-version="2.25" request="crm_mon -1 -r -f --output-as=xml">
  <pacemakerd sys_from="pacemakerd" state="running" last_updated="2026-12-31 03:30:57Z"/>
  <summary>
    <stack type="corosync"/>
    <current_dc present="true" version="2.1.5-a3f44794f94" name="node01" id="1" with_quorum="true" mixed_version="false"/>
    <last_update time="Thu Dec 31 03:30:58 2026"/>
    <last_change time="Thu Dec 31 03:25:36 2026" user="hacluster" client="crmd" origin="node01"/>
    <nodes_configured number="2"/>
    <resources_configured number="36" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="true" resources_running="20" type="member"/>
    <node name="node02" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="16" type="member"/>
  </nodes>
  <resources>
    <resource id="fence" resource_agent="stonith:fence_halab" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node01" id="1" cached="true"/>
    </resource>
    <group id="grp_intranet" number_resources="4" managed="true" disabled="false">
      <resource id="fs_intranet" resource_agent="ocf:heartbeat:Filesystem" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="vip_intranet" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="svc_intranet" resource_agent="systemd:intranet" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="cron_intranet" resource_agent="ocf:heartbeat:symlink" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
    </group>
    <group id="grp_portal" number_resources="3" managed="true" disabled="false">
      <resource id="vip_portal" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="svc_portal" resource_agent="systemd:portal" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="cron_portal" resource_agent="ocf:heartbeat:symlink" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
    </group>
    <group id="grp_erp" number_resources="4" managed="true" disabled="false">
      <resource id="fs_erp" resource_agent="ocf:heartbeat:Filesystem" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="vip_erp" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="svc_erp" resource_agent="systemd:erp" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="cron_erp" resource_agent="ocf:heartbeat:symlink" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
    </group>
    <group id="grp_dwh" number_resources="4" managed="true" disabled="false">
      <resource id="fs_dwh" resource_agent="ocf:heartbeat:Filesystem" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="vip_dwh" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="svc_dwh" resource_agent="systemd:dwh" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="cron_dwh" resource_agent="ocf:heartbeat:symlink" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
    </group>
    <group id="grp_edi" number_resources="4" managed="true" disabled="false">
      <resource id="fs_edi" resource_agent="ocf:heartbeat:Filesystem" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
      <resource id="vip_edi" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
      <resource id="svc_edi" resource_agent="systemd:edi" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
      <resource id="cron_edi" resource_agent="ocf:heartbeat:symlink" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
    </group>
    <group id="grp_cache" number_resources="3" managed="true" disabled="false">
      <resource id="vip_cache" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
      <resource id="svc_cache" resource_agent="systemd:cache" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
      <resource id="cron_cache" resource_agent="ocf:heartbeat:symlink" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
    </group>
    <group id="grp_docs" number_resources="4" managed="true" disabled="false">
      <resource id="fs_docs" resource_agent="ocf:heartbeat:Filesystem" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
      <resource id="vip_docs" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
      <resource id="svc_docs" resource_agent="systemd:docs" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
      <resource id="cron_docs" resource_agent="ocf:heartbeat:symlink" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
    </group>
    <group id="grp_print" number_resources="4" managed="true" disabled="false">
      <resource id="fs_print" resource_agent="ocf:heartbeat:Filesystem" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
      <resource id="vip_print" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
      <resource id="svc_print" resource_agent="systemd:print" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
      <resource id="cron_print" resource_agent="ocf:heartbeat:symlink" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
    </group>
    <group id="g_shop" number_resources="2" managed="true" disabled="false">
      <resource id="vip" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="shop" resource_agent="systemd:shop" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
    </group>
    <resource id="batch" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node01" id="1" cached="true"/>
    </resource>
    <clone id="db-clone" multi_state="false" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="db" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
    </clone>
  </resources>
  <node_history>
    <node name="node01">
      <resource_history id="fs_erp" orphan="false" migration-threshold="1000000">
        <operation_history call="155" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:07 2026" exec-time="1853ms" queue-time="0ms"/>
        <operation_history call="160" task="monitor" rc="0" rc_text="ok" interval="120000ms" last-rc-change="Thu Dec 31 03:29:09 2026" exec-time="515ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="cron_erp" orphan="false" migration-threshold="1000000">
        <operation_history call="50" task="probe" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:27:03 2026" exec-time="326ms" queue-time="0ms"/>
        <operation_history call="177" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:20 2026" exec-time="296ms" queue-time="1ms"/>
        <operation_history call="178" task="monitor" rc="0" rc_text="ok" interval="120000ms" last-rc-change="Thu Dec 31 03:29:20 2026" exec-time="302ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="svc_dwh" orphan="false" migration-threshold="1000000">
        <operation_history call="181" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:25 2026" exec-time="3280ms" queue-time="0ms"/>
        <operation_history call="182" task="monitor" rc="0" rc_text="ok" interval="20000ms" last-rc-change="Thu Dec 31 03:29:25 2026" exec-time="2ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip_intranet" orphan="false" migration-threshold="1000000">
        <operation_history call="159" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:09 2026" exec-time="845ms" queue-time="0ms"/>
        <operation_history call="163" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Thu Dec 31 03:29:10 2026" exec-time="297ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fs_dwh" orphan="false" migration-threshold="1000000">
        <operation_history call="162" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:10 2026" exec-time="992ms" queue-time="0ms"/>
        <operation_history call="168" task="monitor" rc="0" rc_text="ok" interval="120000ms" last-rc-change="Thu Dec 31 03:29:14 2026" exec-time="609ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="cron_dwh" orphan="false" migration-threshold="1000000">
        <operation_history call="183" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:26 2026" exec-time="119ms" queue-time="0ms"/>
        <operation_history call="184" task="monitor" rc="0" rc_text="ok" interval="120000ms" last-rc-change="Thu Dec 31 03:29:26 2026" exec-time="284ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fs_intranet" orphan="false" migration-threshold="1000000">
        <operation_history call="154" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:07 2026" exec-time="2115ms" queue-time="0ms"/>
        <operation_history call="158" task="monitor" rc="0" rc_text="ok" interval="120000ms" last-rc-change="Thu Dec 31 03:29:09 2026" exec-time="578ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="cron_intranet" orphan="false" migration-threshold="1000000">
        <operation_history call="171" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:16 2026" exec-time="100ms" queue-time="0ms"/>
        <operation_history call="172" task="monitor" rc="0" rc_text="ok" interval="120000ms" last-rc-change="Thu Dec 31 03:29:16 2026" exec-time="73ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="cron_print" orphan="false" migration-threshold="1000000">
        <operation_history call="128" task="probe" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:27:11 2026" exec-time="225ms" queue-time="0ms"/>
        <operation_history call="133" task="stop" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:27:12 2026" exec-time="309ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="1">
        <operation_history call="185" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:47 2026" exec-time="4171ms" queue-time="0ms"/>
        <operation_history call="186" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Thu Dec 31 03:29:47 2026" exec-time="12ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="cron_edi" orphan="false" migration-threshold="1000000">
        <operation_history call="83" task="probe" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:27:07 2026" exec-time="247ms" queue-time="0ms"/>
        <operation_history call="84" task="stop" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:27:10 2026" exec-time="536ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="149" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:28:45 2026" exec-time="21136ms" queue-time="0ms"/>
        <operation_history call="152" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Thu Dec 31 03:29:07 2026" exec-time="114ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="svc_portal" orphan="false" migration-threshold="1000000">
        <operation_history call="157" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:11 2026" exec-time="2942ms" queue-time="0ms"/>
        <operation_history call="167" task="monitor" rc="0" rc_text="ok" interval="20000ms" last-rc-change="Thu Dec 31 03:29:14 2026" exec-time="2ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="cron_portal" orphan="false" migration-threshold="1000000">
        <operation_history call="33" task="probe" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:27:02 2026" exec-time="239ms" queue-time="0ms"/>
        <operation_history call="173" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:16 2026" exec-time="120ms" queue-time="0ms"/>
        <operation_history call="174" task="monitor" rc="0" rc_text="ok" interval="120000ms" last-rc-change="Thu Dec 31 03:29:17 2026" exec-time="137ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="1000000">
        <operation_history call="147" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:27:12 2026" exec-time="580ms" queue-time="0ms"/>
        <operation_history call="148" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Thu Dec 31 03:27:13 2026" exec-time="54ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip_erp" orphan="false" migration-threshold="1000000">
        <operation_history call="161" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:10 2026" exec-time="878ms" queue-time="0ms"/>
        <operation_history call="165" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Thu Dec 31 03:29:11 2026" exec-time="471ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip_portal" orphan="false" migration-threshold="1000000">
        <operation_history call="153" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:07 2026" exec-time="1868ms" queue-time="0ms"/>
        <operation_history call="156" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Thu Dec 31 03:29:09 2026" exec-time="762ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip_dwh" orphan="false" migration-threshold="1000000">
        <operation_history call="179" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:21 2026" exec-time="546ms" queue-time="0ms"/>
        <operation_history call="180" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Thu Dec 31 03:29:22 2026" exec-time="411ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="svc_erp" orphan="false" migration-threshold="1000000">
        <operation_history call="175" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:20 2026" exec-time="2775ms" queue-time="0ms"/>
        <operation_history call="176" task="monitor" rc="0" rc_text="ok" interval="20000ms" last-rc-change="Thu Dec 31 03:29:20 2026" exec-time="3ms" queue-time="1ms"/>
      </resource_history>
      <resource_history id="svc_intranet" orphan="false" migration-threshold="1000000">
        <operation_history call="164" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:13 2026" exec-time="2839ms" queue-time="0ms"/>
        <operation_history call="166" task="monitor" rc="0" rc_text="ok" interval="20000ms" last-rc-change="Thu Dec 31 03:29:14 2026" exec-time="8ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="1">
        <operation_history call="151" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:07 2026" exec-time="1941ms" queue-time="0ms"/>
        <operation_history call="169" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Thu Dec 31 03:29:14 2026" exec-time="668ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="batch" orphan="false" migration-threshold="2">
        <operation_history call="150" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:06 2026" exec-time="640ms" queue-time="0ms"/>
        <operation_history call="170" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Thu Dec 31 03:29:15 2026" exec-time="158ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node02">
      <resource_history id="cron_intranet" orphan="false" migration-threshold="1000000">
        <operation_history call="25" task="probe" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:15 2026" exec-time="98ms" queue-time="3ms"/>
        <operation_history call="26" task="stop" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:16 2026" exec-time="213ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="cron_portal" orphan="false" migration-threshold="1000000">
        <operation_history call="34" task="probe" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:16 2026" exec-time="65ms" queue-time="1ms"/>
        <operation_history call="35" task="stop" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:16 2026" exec-time="204ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="cron_erp" orphan="false" migration-threshold="1000000">
        <operation_history call="51" task="probe" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:17 2026" exec-time="125ms" queue-time="0ms"/>
        <operation_history call="52" task="stop" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:20 2026" exec-time="315ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="cron_dwh" orphan="false" migration-threshold="1000000">
        <operation_history call="68" task="probe" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:21 2026" exec-time="133ms" queue-time="0ms"/>
        <operation_history call="69" task="stop" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:21 2026" exec-time="368ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fs_edi" orphan="false" migration-threshold="1000000">
        <operation_history call="78" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:22 2026" exec-time="646ms" queue-time="0ms"/>
        <operation_history call="87" task="monitor" rc="0" rc_text="ok" interval="120000ms" last-rc-change="Thu Dec 31 03:29:26 2026" exec-time="788ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip_edi" orphan="false" migration-threshold="1000000">
        <operation_history call="89" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:26 2026" exec-time="1454ms" queue-time="0ms"/>
        <operation_history call="94" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Thu Dec 31 03:29:28 2026" exec-time="578ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="svc_edi" orphan="false" migration-threshold="1000000">
        <operation_history call="95" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:31 2026" exec-time="2972ms" queue-time="0ms"/>
        <operation_history call="103" task="monitor" rc="0" rc_text="ok" interval="20000ms" last-rc-change="Thu Dec 31 03:29:31 2026" exec-time="3ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="cron_edi" orphan="false" migration-threshold="1000000">
        <operation_history call="86" task="probe" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:22 2026" exec-time="127ms" queue-time="0ms"/>
        <operation_history call="104" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:31 2026" exec-time="130ms" queue-time="0ms"/>
        <operation_history call="105" task="monitor" rc="0" rc_text="ok" interval="120000ms" last-rc-change="Thu Dec 31 03:29:31 2026" exec-time="60ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip_cache" orphan="false" migration-threshold="1000000">
        <operation_history call="96" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:28 2026" exec-time="533ms" queue-time="0ms"/>
        <operation_history call="97" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Thu Dec 31 03:29:29 2026" exec-time="255ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="svc_cache" orphan="false" migration-threshold="1000000">
        <operation_history call="102" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:32 2026" exec-time="2650ms" queue-time="0ms"/>
        <operation_history call="110" task="monitor" rc="0" rc_text="ok" interval="20000ms" last-rc-change="Thu Dec 31 03:29:32 2026" exec-time="1ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="cron_cache" orphan="false" migration-threshold="1000000">
        <operation_history call="109" task="probe" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:31 2026" exec-time="59ms" queue-time="0ms"/>
        <operation_history call="109" task="probe" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:31 2026" exec-time="59ms" queue-time="0ms"/>
        <operation_history call="111" task="monitor" rc="0" rc_text="ok" interval="120000ms" last-rc-change="Thu Dec 31 03:29:32 2026" exec-time="237ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fs_docs" orphan="false" migration-threshold="1000000">
        <operation_history call="128" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:34 2026" exec-time="1135ms" queue-time="0ms"/>
        <operation_history call="129" task="monitor" rc="0" rc_text="ok" interval="120000ms" last-rc-change="Thu Dec 31 03:29:35 2026" exec-time="874ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip_docs" orphan="false" migration-threshold="1000000">
        <operation_history call="131" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:36 2026" exec-time="1736ms" queue-time="0ms"/>
        <operation_history call="136" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Thu Dec 31 03:29:38 2026" exec-time="1091ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="svc_docs" orphan="false" migration-threshold="1000000">
        <operation_history call="138" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:42 2026" exec-time="3621ms" queue-time="0ms"/>
        <operation_history call="156" task="monitor" rc="0" rc_text="ok" interval="20000ms" last-rc-change="Thu Dec 31 03:29:43 2026" exec-time="7ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="cron_docs" orphan="false" migration-threshold="1000000">
        <operation_history call="127" task="probe" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:33 2026" exec-time="119ms" queue-time="0ms"/>
        <operation_history call="162" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:43 2026" exec-time="1019ms" queue-time="0ms"/>
        <operation_history call="173" task="monitor" rc="0" rc_text="ok" interval="120000ms" last-rc-change="Thu Dec 31 03:29:44 2026" exec-time="248ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fs_print" orphan="false" migration-threshold="1000000">
        <operation_history call="137" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:38 2026" exec-time="1546ms" queue-time="0ms"/>
        <operation_history call="139" task="monitor" rc="0" rc_text="ok" interval="120000ms" last-rc-change="Thu Dec 31 03:29:39 2026" exec-time="620ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip_print" orphan="false" migration-threshold="1000000">
        <operation_history call="174" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:44 2026" exec-time="1210ms" queue-time="0ms"/>
        <operation_history call="176" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Thu Dec 31 03:29:45 2026" exec-time="749ms" queue-time="4ms"/>
      </resource_history>
      <resource_history id="svc_print" orphan="false" migration-threshold="1000000">
        <operation_history call="177" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:50 2026" exec-time="4182ms" queue-time="0ms"/>
        <operation_history call="178" task="monitor" rc="0" rc_text="ok" interval="20000ms" last-rc-change="Thu Dec 31 03:29:50 2026" exec-time="3ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="cron_print" orphan="false" migration-threshold="1000000">
        <operation_history call="151" task="probe" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:40 2026" exec-time="351ms" queue-time="0ms"/>
        <operation_history call="179" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:50 2026" exec-time="182ms" queue-time="0ms"/>
        <operation_history call="180" task="monitor" rc="0" rc_text="ok" interval="120000ms" last-rc-change="Thu Dec 31 03:29:50 2026" exec-time="187ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="1000000">
        <operation_history call="172" task="start" rc="0" rc_text="ok" last-rc-change="Thu Dec 31 03:29:44 2026" exec-time="710ms" queue-time="0ms"/>
        <operation_history call="175" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Thu Dec 31 03:29:45 2026" exec-time="162ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <fence_history>
    <fence_event action="reboot" target="node02" client="pacemaker-controld.110" origin="node01" status="success" delegate="node01" completed="2026-12-31 03:29:06Z"/>
    <fence_event action="reboot" target="node01" client="pacemaker-controld.378" origin="node02" status="success" delegate="node02" completed="2026-12-31 03:26:54Z"/>
  </fence_history>
  <status code="0" message="OK"/>
</pacemaker-result>
