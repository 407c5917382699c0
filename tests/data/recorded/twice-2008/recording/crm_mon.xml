<pacemaker-result api-version="2.38" request="crm_mon -1 -r -f --output-as=xml">
  <summary>
    <stack type="corosync" pacemakerd-state="running"/>
    <current_dc present="true" version="3.0.0-3.0.0" name="node01" id="1" with_quorum="true" mixed_version="false"/>
    <last_update time="Mon Dec 28 04:13:23 2026" origin="node01"/>
    <last_change time="Mon Dec 28 04:11:57 2026" user="root" client="root" origin="node01"/>
    <nodes_configured number="2"/>
    <resources_configured number="6" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="true" resources_running="4" type="member"/>
    <node name="node02" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="false" resources_running="2" type="member"/>
  </nodes>
  <resources>
    <resource id="fence" resource_agent="stonith:fence_halab" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node01" id="1" cached="true"/>
    </resource>
    <group id="g_shop" number_resources="2" maintenance="false" managed="true" disabled="false">
      <resource id="vip" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="shop" resource_agent="systemd:shop" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
    </group>
    <resource id="batch" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node02" id="2" cached="true"/>
    </resource>
    <clone id="db-clone" multi_state="false" unique="false" maintenance="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="db" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
    </clone>
  </resources>
  <node_history>
    <node name="node01">
      <resource_history id="db" orphan="false" migration-threshold="1">
        <operation_history call="25" task="start" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 04:11:59 2026" exec-time="599ms" queue-time="0ms"/>
        <operation_history call="27" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Mon Dec 28 04:11:59 2026" exec-time="35ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="batch" orphan="false" migration-threshold="2">
        <operation_history call="32" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Mon Dec 28 04:12:29 2026" exec-time="45ms" queue-time="0ms"/>
        <operation_history call="34" task="stop" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 04:12:40 2026" exec-time="382ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="2" fail-count="1" last-failure="Mon Dec 28 04:12:53 2026">
        <operation_history call="30" task="monitor" rc="7" rc_text="Not running" interval="5000ms" last-rc-change="Mon Dec 28 04:12:53 2026" exec-time="0ms" queue-time="0ms"/>
        <operation_history call="37" task="start" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 04:13:01 2026" exec-time="3966ms" queue-time="0ms"/>
        <operation_history call="38" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Mon Dec 28 04:13:01 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="9" task="start" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 04:11:58 2026" exec-time="250ms" queue-time="0ms"/>
        <operation_history call="11" task="monitor" rc="0" rc_text="OK" interval="60000ms" last-rc-change="Mon Dec 28 04:11:58 2026" exec-time="119ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="1000000">
        <operation_history call="26" task="start" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 04:11:59 2026" exec-time="764ms" queue-time="0ms"/>
        <operation_history call="28" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Mon Dec 28 04:11:59 2026" exec-time="394ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node02">
      <resource_history id="batch" orphan="false" migration-threshold="2" fail-count="1" last-failure="Mon Dec 28 04:12:47 2026">
        <operation_history call="19" task="monitor" rc="7" rc_text="Not running" interval="5000ms" last-rc-change="Mon Dec 28 04:12:47 2026" exec-time="0ms" queue-time="0ms"/>
        <operation_history call="29" task="start" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 04:12:48 2026" exec-time="709ms" queue-time="0ms"/>
        <operation_history call="30" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Mon Dec 28 04:12:49 2026" exec-time="58ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="1">
        <operation_history call="25" task="start" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 04:12:41 2026" exec-time="586ms" queue-time="0ms"/>
        <operation_history call="26" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Mon Dec 28 04:12:42 2026" exec-time="47ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <failures>
    <failure op_key="shop_monitor_5000" node="node01" exitstatus="Not running" exitreason="failed" exitcode="7" call="30" status="Done" last-rc-change="2026-12-28 04:12:53Z" queued="0" exec="0" interval="5000" task="monitor"/>
    <failure op_key="batch_monitor_5000" node="node02" exitstatus="Not running" exitreason="" exitcode="7" call="19" status="Done" last-rc-change="2026-12-28 04:12:47Z" queued="0" exec="0" interval="5000" task="monitor"/>
  </failures>
  <fence_history>
    <fence_event action="reboot" target="node02" client="pacemaker-controld.224" origin="node01" status="success" delegate="node01" completed="2026-12-28 04:12:24.722889Z"/>
  </fence_history>
  <status code="0" message="OK"/>
</pacemaker-result>
