<pacemaker-result api-version="2.38" request="crm_mon -1 -r -f --output-as=xml">
  <summary>
    <stack type="corosync" pacemakerd-state="running"/>
    <current_dc present="true" version="3.0.0-3.0.0" name="node02" id="2" with_quorum="true" mixed_version="false"/>
    <last_update time="Sun Dec 27 14:09:30 2026" origin="node01"/>
    <last_change time="Sun Dec 27 14:09:09 2026" user="hacluster" client="hacluster" origin="node02"/>
    <nodes_configured number="2"/>
    <resources_configured number="6" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="false" resources_running="3" type="member"/>
    <node name="node02" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="true" resources_running="3" type="member"/>
  </nodes>
  <resources>
    <resource id="fence" resource_agent="stonith:fence_halab" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node02" id="2" cached="true"/>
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
      <resource_history id="vip" orphan="false" migration-threshold="1000000">
        <operation_history call="14" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:09:14 2026" exec-time="252ms" queue-time="0ms"/>
        <operation_history call="15" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:09:14 2026" exec-time="370ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="2">
        <operation_history call="16" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:09:17 2026" exec-time="3121ms" queue-time="6ms"/>
        <operation_history call="17" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:09:17 2026" exec-time="4ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="3">
        <operation_history call="27" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:09:18 2026" exec-time="541ms" queue-time="0ms"/>
        <operation_history call="28" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:09:18 2026" exec-time="19ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node02">
      <resource_history id="batch" orphan="false" migration-threshold="3">
        <operation_history call="33" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:09:04 2026" exec-time="570ms" queue-time="0ms"/>
        <operation_history call="40" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:09:18 2026" exec-time="50ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="2" fail-count="1000000" last-failure="Sun Dec 27 14:09:09 2026">
        <operation_history call="36" task="start" rc="1" rc_text="Error occurred" last-rc-change="Sun Dec 27 14:09:09 2026" exec-time="3154ms" queue-time="0ms"/>
        <operation_history call="37" task="stop" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:09:13 2026" exec-time="3064ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="31" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:09:04 2026" exec-time="93ms" queue-time="0ms"/>
        <operation_history call="32" task="monitor" rc="0" rc_text="OK" interval="60000ms" last-rc-change="Sun Dec 27 14:09:04 2026" exec-time="131ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="3">
        <operation_history call="41" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:09:18 2026" exec-time="531ms" queue-time="0ms"/>
        <operation_history call="42" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:09:19 2026" exec-time="67ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="1000000">
        <operation_history call="35" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:09:06 2026" exec-time="483ms" queue-time="0ms"/>
        <operation_history call="39" task="stop" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:09:13 2026" exec-time="171ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <failures>
    <failure op_key="shop_start_0" node="node02" exitstatus="Error occurred" exitreason="failed" exitcode="1" call="36" status="Done" last-rc-change="2026-12-27 14:09:09Z" queued="0" exec="3154" interval="0" task="start"/>
  </failures>
  <fence_history>
    <fence_event action="reboot" target="node01" client="pacemaker-controld.214" origin="node02" status="success" delegate="node02" completed="2026-12-27 14:09:04.593348Z"/>
    <fence_event action="reboot" target="node01" client="pacemaker-controld.214" origin="node02" status="failed" delegate="node02" completed="2026-12-27 14:08:48.021349Z"/>
    <fence_event action="reboot" target="node01" client="pacemaker-controld.214" origin="node02" status="failed" delegate="node02" completed="2026-12-27 14:08:43.981349Z"/>
  </fence_history>
  <status code="0" message="OK"/>
</pacemaker-result>
