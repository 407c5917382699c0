<pacemaker-result api-version="2.38" request="crm_mon -1 -r -f --output-as=xml">
  <summary>
    <stack type="corosync" pacemakerd-state="running"/>
    <current_dc present="true" version="3.0.0-3.0.0" name="node02" id="2" with_quorum="true" mixed_version="false"/>
    <last_update time="Mon Dec 28 04:27:24 2026" origin="node03"/>
    <last_change time="Mon Dec 28 04:26:18 2026" user="root" client="root" origin="node01"/>
    <nodes_configured number="3"/>
    <resources_configured number="7" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="false" resources_running="2" type="member"/>
    <node name="node02" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="true" resources_running="2" type="member"/>
    <node name="node03" id="3" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="false" resources_running="1" type="member"/>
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
    <clone id="db-clone" multi_state="true" unique="false" maintenance="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="db" resource_agent="ocf:site:Worker" role="Promoted" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node03" id="3" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Stopped" active="false" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
      <resource id="db" resource_agent="ocf:site:Worker" role="Stopped" active="false" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </clone>
  </resources>
  <node_attributes>
    <node name="node03">
      <attribute name="master-db" value="10"/>
    </node>
  </node_attributes>
  <node_history>
    <node name="node01">
      <resource_history id="vip" orphan="false" migration-threshold="2">
        <operation_history call="14" task="start" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 04:27:00 2026" exec-time="1205ms" queue-time="0ms"/>
        <operation_history call="15" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Mon Dec 28 04:27:02 2026" exec-time="942ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="1000000">
        <operation_history call="16" task="start" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 04:27:07 2026" exec-time="4317ms" queue-time="0ms"/>
        <operation_history call="17" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Mon Dec 28 04:27:07 2026" exec-time="23ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="2" fail-count="2" last-failure="Mon Dec 28 04:27:12 2026">
        <operation_history call="32" task="monitor" rc="1" rc_text="Error occurred" interval="5000ms" last-rc-change="Mon Dec 28 04:27:11 2026" exec-time="167ms" queue-time="1ms"/>
        <operation_history call="-1" task="monitor" rc="193" rc_text="No exit status available" interval="5000ms" last-rc-change="Mon Dec 28 04:27:11 2026" exec-time="0ms" queue-time="0ms"/>
        <operation_history call="34" task="stop" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 04:27:12 2026" exec-time="659ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node02">
      <resource_history id="batch" orphan="false" migration-threshold="1">
        <operation_history call="49" task="start" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 04:27:07 2026" exec-time="577ms" queue-time="0ms"/>
        <operation_history call="50" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Mon Dec 28 04:27:08 2026" exec-time="63ms" queue-time="1ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="1000000">
        <operation_history call="44" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Mon Dec 28 04:26:51 2026" exec-time="0ms" queue-time="0ms"/>
        <operation_history call="46" task="stop" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 04:26:59 2026" exec-time="4291ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="39" task="start" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 04:26:43 2026" exec-time="252ms" queue-time="0ms"/>
        <operation_history call="40" task="monitor" rc="0" rc_text="OK" interval="60000ms" last-rc-change="Mon Dec 28 04:26:43 2026" exec-time="289ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="2" fail-count="2" last-failure="Mon Dec 28 04:26:12 2026">
        <operation_history call="33" task="demote" rc="7" rc_text="Not running" last-rc-change="Mon Dec 28 04:26:12 2026" exec-time="135ms" queue-time="0ms"/>
        <operation_history call="34" task="stop" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 04:26:13 2026" exec-time="845ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="2">
        <operation_history call="42" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Mon Dec 28 04:26:45 2026" exec-time="1210ms" queue-time="0ms"/>
        <operation_history call="48" task="stop" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 04:26:59 2026" exec-time="1183ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node03">
      <resource_history id="batch" orphan="false" migration-threshold="1" fail-count="1" last-failure="Mon Dec 28 04:25:58 2026">
        <operation_history call="25" task="monitor" rc="7" rc_text="Not running" interval="5000ms" last-rc-change="Mon Dec 28 04:25:58 2026" exec-time="0ms" queue-time="0ms"/>
        <operation_history call="28" task="stop" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 04:25:58 2026" exec-time="421ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="2">
        <operation_history call="30" task="promote" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 04:26:14 2026" exec-time="336ms" queue-time="0ms"/>
        <operation_history call="31" task="monitor" rc="8" rc_text="Promoted" interval="4000ms" last-rc-change="Mon Dec 28 04:26:15 2026" exec-time="50ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <failures>
    <failure op_key="db_monitor_5000" node="node01" exitstatus="Error occurred" exitreason="health check gave no answer" exitcode="1" call="32" status="Done" last-rc-change="2026-12-28 04:27:11Z" queued="1" exec="167" interval="5000" task="monitor"/>
    <failure op_key="db_demote_0" node="node02" exitstatus="Not running" exitreason="" exitcode="7" call="33" status="Done" last-rc-change="2026-12-28 04:26:12Z" queued="0" exec="135" interval="0" task="demote"/>
    <failure op_key="batch_monitor_5000" node="node03" exitstatus="Not running" exitreason="" exitcode="7" call="25" status="Done" last-rc-change="2026-12-28 04:25:58Z" queued="0" exec="0" interval="5000" task="monitor"/>
  </failures>
  <fence_history>
    <fence_event action="reboot" target="node01" client="pacemaker-controld.212" origin="node02" status="success" delegate="node03" completed="2026-12-28 04:26:43.458870Z"/>
  </fence_history>
  <status code="0" message="OK"/>
</pacemaker-result>
