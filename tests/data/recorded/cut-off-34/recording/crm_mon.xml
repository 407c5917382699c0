<pacemaker-result api-version="2.38" request="crm_mon -1 -r -f --output-as=xml">
  <summary>
    <stack type="corosync" pacemakerd-state="running"/>
    <current_dc present="true" version="3.0.0-3.0.0" name="node01" id="1" with_quorum="true" mixed_version="false"/>
    <last_update time="Sun Dec 27 14:21:10 2026" origin="node02"/>
    <last_change time="Sun Dec 27 14:20:35 2026" user="root" client="root" origin="node01"/>
    <nodes_configured number="3"/>
    <resources_configured number="7" disabled="2" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="true" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="true" resources_running="2" type="member"/>
    <node name="node02" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="false" resources_running="1" type="member"/>
    <node name="node03" id="3" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="false" resources_running="1" type="member"/>
  </nodes>
  <resources>
    <resource id="fence" resource_agent="stonith:fence_halab" role="Stopped" active="false" orphaned="false" blocked="false" maintenance="true" managed="false" failed="false" failure_ignored="false" nodes_running_on="0"/>
    <group id="g_shop" number_resources="2" maintenance="true" managed="false" disabled="true">
      <resource id="vip" resource_agent="ocf:heartbeat:IPaddr2" role="Stopped" target_role="Stopped" active="false" orphaned="false" blocked="false" maintenance="true" managed="false" failed="false" failure_ignored="false" nodes_running_on="0"/>
      <resource id="shop" resource_agent="systemd:shop" role="Stopped" target_role="Stopped" active="false" orphaned="false" blocked="false" maintenance="true" managed="false" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </group>
    <resource id="batch" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" maintenance="true" managed="false" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node01" id="1" cached="true"/>
    </resource>
    <clone id="db-clone" multi_state="false" unique="false" maintenance="true" managed="false" disabled="false" failed="false" failure_ignored="false">
      <resource id="db" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" maintenance="true" managed="false" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" maintenance="true" managed="false" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node03" id="3" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" maintenance="true" managed="false" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
    </clone>
  </resources>
  <node_history>
    <node name="node01">
      <resource_history id="db" orphan="false" migration-threshold="3">
        <operation_history call="39" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:20:29 2026" exec-time="558ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="batch" orphan="false" migration-threshold="2">
        <operation_history call="37" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:20:28 2026" exec-time="522ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fence" orphan="false" migration-threshold="1000000" fail-count="1000000" last-failure="Sun Dec 27 14:20:25 2026">
        <operation_history call="35" task="start" rc="1" rc_text="Error occurred" last-rc-change="Sun Dec 27 14:20:21 2026" exec-time="3154ms" queue-time="0ms"/>
        <operation_history call="36" task="stop" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:20:25 2026" exec-time="4ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node03">
      <resource_history id="shop" orphan="false" migration-threshold="3">
        <operation_history call="30" task="stop" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:19:50 2026" exec-time="2597ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fence" orphan="false" migration-threshold="1000000" fail-count="1000000" last-failure="Sun Dec 27 14:20:28 2026">
        <operation_history call="33" task="start" rc="1" rc_text="Error occurred" last-rc-change="Sun Dec 27 14:20:25 2026" exec-time="3133ms" queue-time="0ms"/>
        <operation_history call="34" task="stop" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:20:28 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="3">
        <operation_history call="24" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:19:39 2026" exec-time="731ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="1000000">
        <operation_history call="32" task="stop" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:19:50 2026" exec-time="376ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node02">
      <resource_history id="batch" orphan="false" migration-threshold="2">
        <operation_history call="28" task="stop" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:19:44 2026" exec-time="364ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fence" orphan="false" migration-threshold="1000000" fail-count="1000000" last-failure="Sun Dec 27 14:20:33 2026">
        <operation_history call="31" task="start" rc="1" rc_text="Error occurred" last-rc-change="Sun Dec 27 14:20:30 2026" exec-time="3116ms" queue-time="0ms"/>
        <operation_history call="32" task="stop" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:20:33 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="3">
        <operation_history call="33" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:20:34 2026" exec-time="538ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <failures>
    <failure op_key="fence_start_0" node="node01" exitstatus="Error occurred" exitreason="" exitcode="1" call="35" status="Done" last-rc-change="2026-12-27 14:20:21Z" queued="0" exec="3154" interval="0" task="start"/>
    <failure op_key="fence_start_0" node="node03" exitstatus="Error occurred" exitreason="" exitcode="1" call="33" status="Done" last-rc-change="2026-12-27 14:20:25Z" queued="0" exec="3133" interval="0" task="start"/>
    <failure op_key="fence_start_0" node="node02" exitstatus="Error occurred" exitreason="" exitcode="1" call="31" status="Done" last-rc-change="2026-12-27 14:20:30Z" queued="0" exec="3116" interval="0" task="start"/>
  </failures>
  <fence_history>
    <fence_event action="reboot" target="node01" client="pacemaker-controld.210" origin="node03" status="failed" delegate="node03" completed="2026-12-27 14:20:22.377314Z"/>
    <fence_event action="reboot" target="node01" client="pacemaker-controld.210" origin="node03" status="failed" delegate="node03" completed="2026-12-27 14:20:15.077314Z"/>
  </fence_history>
  <status code="0" message="OK"/>
</pacemaker-result>
