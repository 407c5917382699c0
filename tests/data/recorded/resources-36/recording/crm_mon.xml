<pacemaker-result api-version="2.25" request="crm_mon -1 -r -f --output-as=xml">
  <pacemakerd sys_from="pacemakerd" state="running" last_updated="2026-12-27 14:21:44Z"/>
  <summary>
    <stack type="corosync"/>
    <current_dc present="true" version="2.1.5-a3f44794f94" name="node01" id="1" with_quorum="true" mixed_version="false"/>
    <last_update time="Sun Dec 27 14:21:45 2026"/>
    <last_change time="Sun Dec 27 14:21:28 2026" user="hacluster" client="crmd" origin="node02"/>
    <nodes_configured number="3"/>
    <resources_configured number="8" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="true" resources_running="3" type="member"/>
    <node name="node02" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="3" type="member"/>
    <node name="remote01" id="remote01" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" shutdown="false" expected_up="false" is_dc="false" resources_running="2" type="remote"/>
  </nodes>
  <resources>
    <resource id="fence" resource_agent="stonith:fence_halab" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node01" id="1" cached="true"/>
    </resource>
    <group id="g_shop" number_resources="2" managed="true" disabled="false">
      <resource id="vip" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
      <resource id="shop" resource_agent="systemd:shop" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
    </group>
    <resource id="batch" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="remote01" id="remote01" cached="true"/>
    </resource>
    <clone id="db-clone" multi_state="false" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="db" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="remote01" id="remote01" cached="true"/>
      </resource>
    </clone>
    <resource id="remote01" resource_agent="ocf:pacemaker:remote" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node01" id="1" cached="true"/>
    </resource>
  </resources>
  <node_history>
    <node name="node01">
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="12" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:20:29 2026" exec-time="83ms" queue-time="0ms"/>
        <operation_history call="13" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Sun Dec 27 14:20:30 2026" exec-time="88ms" queue-time="2ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="3">
        <operation_history call="39" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:20:58 2026" exec-time="478ms" queue-time="0ms"/>
        <operation_history call="45" task="stop" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:21:23 2026" exec-time="240ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="3">
        <operation_history call="41" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:21:02 2026" exec-time="1ms" queue-time="0ms"/>
        <operation_history call="43" task="stop" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:21:23 2026" exec-time="2479ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="1000000">
        <operation_history call="31" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:20:34 2026" exec-time="532ms" queue-time="0ms"/>
        <operation_history call="32" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:20:34 2026" exec-time="30ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="remote01" orphan="false" migration-threshold="1000000">
        <operation_history call="2" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:20:30 2026" exec-time="0ms" queue-time="0ms"/>
        <operation_history call="3" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:20:33 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node02">
      <resource_history id="db" orphan="false" migration-threshold="1000000">
        <operation_history call="24" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:20:33 2026" exec-time="549ms" queue-time="0ms"/>
        <operation_history call="25" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:20:33 2026" exec-time="22ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="3">
        <operation_history call="50" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:21:28 2026" exec-time="260ms" queue-time="0ms"/>
        <operation_history call="51" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:21:29 2026" exec-time="246ms" queue-time="5ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="3">
        <operation_history call="56" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:21:31 2026" exec-time="2456ms" queue-time="1ms"/>
        <operation_history call="57" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:21:31 2026" exec-time="7ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="remote01">
      <resource_history id="db" orphan="false" migration-threshold="1000000">
        <operation_history call="22" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:20:33 2026" exec-time="538ms" queue-time="0ms"/>
        <operation_history call="23" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:20:34 2026" exec-time="19ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="batch" orphan="false" migration-threshold="2">
        <operation_history call="39" task="probe" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:21:06 2026" exec-time="54ms" queue-time="0ms"/>
        <operation_history call="39" task="probe" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:21:06 2026" exec-time="54ms" queue-time="0ms"/>
        <operation_history call="40" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:21:06 2026" exec-time="29ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <status code="0" message="OK"/>
</pacemaker-result>
