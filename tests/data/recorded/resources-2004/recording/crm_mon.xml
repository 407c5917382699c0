<pacemaker-result api-version="2.38" request="crm_mon -1 -r -f --output-as=xml">
  <summary>
    <stack type="corosync" pacemakerd-state="running"/>
    <current_dc present="true" version="3.0.0-3.0.0" name="node03" id="3" with_quorum="true" mixed_version="false"/>
    <last_update time="Mon Dec 28 04:08:32 2026" origin="node02"/>
    <last_change time="Mon Dec 28 04:06:18 2026" user="root" client="root" origin="node01"/>
    <nodes_configured number="3"/>
    <resources_configured number="7" disabled="0" blocked="1"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="false" resources_running="4" type="member"/>
    <node name="node02" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="false" resources_running="2" type="member"/>
    <node name="node03" id="3" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="true" resources_running="0" type="member"/>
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
    <resource id="batch" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="true" maintenance="false" managed="false" failed="true" failure_ignored="false" nodes_running_on="1">
      <node name="node02" id="2" cached="true"/>
    </resource>
    <clone id="db-clone" multi_state="true" unique="false" maintenance="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="db" resource_agent="ocf:site:Worker" role="Promoted" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Unpromoted" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Stopped" active="false" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </clone>
  </resources>
  <node_attributes>
    <node name="node01">
      <attribute name="master-db" value="5"/>
    </node>
    <node name="node02">
      <attribute name="master-db" value="10"/>
    </node>
  </node_attributes>
  <node_history>
    <node name="node02">
      <resource_history id="batch" orphan="false" migration-threshold="1" fail-count="1" last-failure="Mon Dec 28 04:06:46 2026">
        <operation_history call="23" task="start" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 04:06:20 2026" exec-time="613ms" queue-time="0ms"/>
        <operation_history call="25" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Mon Dec 28 04:06:21 2026" exec-time="113ms" queue-time="0ms"/>
        <operation_history call="25" task="monitor" rc="7" rc_text="Not running" interval="5000ms" last-rc-change="Mon Dec 28 04:06:46 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="1">
        <operation_history call="26" task="promote" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 04:06:22 2026" exec-time="394ms" queue-time="0ms"/>
        <operation_history call="27" task="monitor" rc="8" rc_text="Promoted" interval="4000ms" last-rc-change="Mon Dec 28 04:06:26 2026" exec-time="144ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node03">
      <resource_history id="db" orphan="false" migration-threshold="1" fail-count="1" last-failure="Mon Dec 28 04:06:32 2026">
        <operation_history call="24" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Mon Dec 28 04:06:22 2026" exec-time="162ms" queue-time="0ms"/>
        <operation_history call="24" task="monitor" rc="7" rc_text="Not running" interval="5000ms" last-rc-change="Mon Dec 28 04:06:32 2026" exec-time="0ms" queue-time="0ms"/>
        <operation_history call="26" task="stop" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 04:06:32 2026" exec-time="613ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node01">
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="14" task="start" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 04:06:19 2026" exec-time="271ms" queue-time="0ms"/>
        <operation_history call="15" task="monitor" rc="0" rc_text="OK" interval="60000ms" last-rc-change="Mon Dec 28 04:06:19 2026" exec-time="316ms" queue-time="5ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="3">
        <operation_history call="30" task="start" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 04:06:20 2026" exec-time="1459ms" queue-time="0ms"/>
        <operation_history call="31" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Mon Dec 28 04:06:22 2026" exec-time="1179ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="3" fail-count="1" last-failure="Mon Dec 28 04:06:41 2026">
        <operation_history call="33" task="monitor" rc="7" rc_text="Not running" interval="5000ms" last-rc-change="Mon Dec 28 04:06:41 2026" exec-time="0ms" queue-time="0ms"/>
        <operation_history call="37" task="start" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 04:06:51 2026" exec-time="4972ms" queue-time="0ms"/>
        <operation_history call="38" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Mon Dec 28 04:06:51 2026" exec-time="25ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="1">
        <operation_history call="29" task="start" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 04:06:20 2026" exec-time="1281ms" queue-time="0ms"/>
        <operation_history call="34" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Mon Dec 28 04:06:26 2026" exec-time="130ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <failures>
    <failure op_key="batch_monitor_5000" node="node02" exitstatus="Not running" exitreason="" exitcode="7" call="25" status="Done" last-rc-change="2026-12-28 04:06:46Z" queued="0" exec="0" interval="5000" task="monitor"/>
    <failure op_key="db_monitor_5000" node="node03" exitstatus="Not running" exitreason="" exitcode="7" call="24" status="Done" last-rc-change="2026-12-28 04:06:32Z" queued="0" exec="0" interval="5000" task="monitor"/>
    <failure op_key="shop_monitor_5000" node="node01" exitstatus="Not running" exitreason="failed" exitcode="7" call="33" status="Done" last-rc-change="2026-12-28 04:06:41Z" queued="0" exec="0" interval="5000" task="monitor"/>
  </failures>
  <status code="0" message="OK"/>
</pacemaker-result>
