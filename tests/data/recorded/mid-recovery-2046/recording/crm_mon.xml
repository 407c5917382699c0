<pacemaker-result api-version="2.25" request="crm_mon -1 -r -f --output-as=xml">
  <pacemakerd sys_from="pacemakerd" state="running" last_updated="2026-12-28 04:48:50Z"/>
  <summary>
    <stack type="corosync"/>
    <current_dc present="true" version="2.1.5-a3f44794f94" name="node03" id="3" with_quorum="true" mixed_version="false"/>
    <last_update time="Mon Dec 28 04:48:51 2026"/>
    <last_change time="Mon Dec 28 04:48:08 2026" user="root" client="crm_resource" origin="node03"/>
    <nodes_configured number="3"/>
    <resources_configured number="7" disabled="2" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="1" type="member"/>
    <node name="node02" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="2" type="member"/>
    <node name="node03" id="3" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="true" resources_running="2" type="member"/>
  </nodes>
  <resources>
    <resource id="fence" resource_agent="stonith:fence_halab" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node02" id="2" cached="true"/>
    </resource>
    <group id="g_shop" number_resources="2" managed="true" disabled="true">
      <resource id="vip" resource_agent="ocf:heartbeat:IPaddr2" role="Stopped" target_role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
      <resource id="shop" resource_agent="systemd:shop" role="Stopped" target_role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </group>
    <resource id="batch" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node03" id="3" cached="true"/>
    </resource>
    <clone id="db-clone" multi_state="false" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="db" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node03" id="3" cached="true"/>
      </resource>
    </clone>
  </resources>
  <node_history>
    <node name="node02">
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="33" task="start" rc="0" rc_text="ok" last-rc-change="Mon Dec 28 04:48:30 2026" exec-time="224ms" queue-time="0ms"/>
        <operation_history call="34" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Mon Dec 28 04:48:30 2026" exec-time="244ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="1" fail-count="1" last-failure="Mon Dec 28 04:47:55 2026">
        <operation_history call="28" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Mon Dec 28 04:47:50 2026" exec-time="6ms" queue-time="0ms"/>
        <operation_history call="28" task="monitor" rc="7" rc_text="not running" interval="5000ms" last-rc-change="Mon Dec 28 04:47:55 2026" exec-time="0ms" queue-time="0ms"/>
        <operation_history call="30" task="stop" rc="0" rc_text="ok" last-rc-change="Mon Dec 28 04:47:58 2026" exec-time="2782ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="2">
        <operation_history call="26" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Mon Dec 28 04:47:46 2026" exec-time="528ms" queue-time="0ms"/>
        <operation_history call="32" task="stop" rc="0" rc_text="ok" last-rc-change="Mon Dec 28 04:47:58 2026" exec-time="574ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="3">
        <operation_history call="24" task="start" rc="0" rc_text="ok" last-rc-change="Mon Dec 28 04:47:45 2026" exec-time="750ms" queue-time="0ms"/>
        <operation_history call="25" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Mon Dec 28 04:47:46 2026" exec-time="213ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node01">
      <resource_history id="db" orphan="false" migration-threshold="3">
        <operation_history call="23" task="start" rc="0" rc_text="ok" last-rc-change="Mon Dec 28 04:48:39 2026" exec-time="664ms" queue-time="0ms"/>
        <operation_history call="24" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Mon Dec 28 04:48:40 2026" exec-time="77ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node03">
      <resource_history id="batch" orphan="false" migration-threshold="1000000">
        <operation_history call="23" task="start" rc="0" rc_text="ok" last-rc-change="Mon Dec 28 04:47:45 2026" exec-time="762ms" queue-time="0ms"/>
        <operation_history call="25" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Mon Dec 28 04:47:46 2026" exec-time="116ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="1">
        <operation_history call="32" task="stop" rc="0" rc_text="ok" last-rc-change="Mon Dec 28 04:48:09 2026" exec-time="3156ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="3">
        <operation_history call="24" task="start" rc="0" rc_text="ok" last-rc-change="Mon Dec 28 04:47:45 2026" exec-time="910ms" queue-time="0ms"/>
        <operation_history call="26" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Mon Dec 28 04:47:46 2026" exec-time="134ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="2" fail-count="1" last-failure="Mon Dec 28 04:48:05 2026">
        <operation_history call="28" task="monitor" rc="7" rc_text="not running" interval="5000ms" last-rc-change="Mon Dec 28 04:48:05 2026" exec-time="0ms" queue-time="0ms"/>
        <operation_history call="34" task="stop" rc="0" rc_text="ok" last-rc-change="Mon Dec 28 04:48:09 2026" exec-time="452ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <failures>
    <failure op_key="shop_monitor_5000" node="node02" exitstatus="not running" exitreason="failed" exitcode="7" call="28" status="complete" last-rc-change="2026-12-28 04:47:55Z" queued="0" exec="0" interval="5000" task="monitor"/>
    <failure op_key="vip_monitor_5000" node="node03" exitstatus="not running" exitreason="" exitcode="7" call="28" status="complete" last-rc-change="2026-12-28 04:48:05Z" queued="0" exec="0" interval="5000" task="monitor"/>
  </failures>
  <fence_history>
    <fence_event action="reboot" target="node01" client="pacemaker-controld.179" origin="node03" status="success" delegate="node02" completed="2026-12-28 04:48:29Z"/>
  </fence_history>
  <status code="0" message="OK"/>
</pacemaker-result>
