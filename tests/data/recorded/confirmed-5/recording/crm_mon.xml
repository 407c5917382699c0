<pacemaker-result api-version="2.38" request="crm_mon -1 -r -f --output-as=xml">
  <summary>
    <stack type="corosync" pacemakerd-state="running"/>
    <current_dc present="true" version="3.0.0-3.0.0" name="node01" id="1" with_quorum="true" mixed_version="false"/>
    <last_update time="Sun Dec 27 14:09:02 2026" origin="node01"/>
    <last_change time="Sun Dec 27 14:08:16 2026" user="root" client="root" origin="node01"/>
    <nodes_configured number="2"/>
    <resources_configured number="6" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="true" resources_running="5" type="member"/>
    <node name="node02" id="2" online="false" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" shutdown="false" expected_up="false" is_dc="false" resources_running="0" type="member"/>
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
      <node name="node01" id="1" cached="true"/>
    </resource>
    <clone id="db-clone" multi_state="true" unique="false" maintenance="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="db" resource_agent="ocf:site:Worker" role="Promoted" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Stopped" active="false" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </clone>
  </resources>
  <node_attributes>
    <node name="node01">
      <attribute name="master-db" value="10"/>
    </node>
  </node_attributes>
  <node_history>
    <node name="node01">
      <resource_history id="db" orphan="false" migration-threshold="1000000">
        <operation_history call="38" task="promote" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:08:59 2026" exec-time="79ms" queue-time="0ms"/>
        <operation_history call="39" task="monitor" rc="8" rc_text="Promoted" interval="4000ms" last-rc-change="Sun Dec 27 14:09:00 2026" exec-time="29ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="batch" orphan="false" migration-threshold="1000000" fail-count="1" last-failure="Sun Dec 27 14:08:52 2026">
        <operation_history call="27" task="monitor" rc="7" rc_text="Not running" interval="5000ms" last-rc-change="Sun Dec 27 14:08:52 2026" exec-time="0ms" queue-time="0ms"/>
        <operation_history call="36" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:08:59 2026" exec-time="539ms" queue-time="0ms"/>
        <operation_history call="37" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:08:59 2026" exec-time="17ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="1000000">
        <operation_history call="32" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:08:58 2026" exec-time="3268ms" queue-time="0ms"/>
        <operation_history call="33" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:08:58 2026" exec-time="6ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="10" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:08:16 2026" exec-time="54ms" queue-time="0ms"/>
        <operation_history call="11" task="monitor" rc="0" rc_text="OK" interval="60000ms" last-rc-change="Sun Dec 27 14:08:16 2026" exec-time="60ms" queue-time="2ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="1000000">
        <operation_history call="30" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:08:55 2026" exec-time="385ms" queue-time="0ms"/>
        <operation_history call="31" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:08:55 2026" exec-time="223ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <failures>
    <failure op_key="batch_monitor_5000" node="node01" exitstatus="Not running" exitreason="" exitcode="7" call="27" status="Done" last-rc-change="2026-12-27 14:08:52Z" queued="0" exec="0" interval="5000" task="monitor"/>
  </failures>
  <fence_history>
    <fence_event action="reboot" target="node02" client="pacemaker-controld.227" origin="node01" status="failed" exit-reason="Fence agent did not complete within 10s" delegate="node01" completed="2026-12-27 14:08:54.913349Z"/>
    <fence_event action="off" target="node02" client="stonith_admin.491" origin="node01" status="success" delegate="a human" completed="2026-12-27 14:08:47.941349Z"/>
    <fence_event action="reboot" target="node02" client="pacemaker-controld.227" origin="node01" status="failed" exit-reason="Fence agent did not complete within 10s" delegate="node01" completed="2026-12-27 14:08:43.925349Z"/>
  </fence_history>
  <status code="0" message="OK"/>
</pacemaker-result>
