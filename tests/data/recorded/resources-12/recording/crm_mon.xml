<pacemaker-result api-version="2.25" request="crm_mon -1 -r -f --output-as=xml">
  <pacemakerd sys_from="pacemakerd" state="running" last_updated="2026-12-27 14:11:25Z"/>
  <summary>
    <stack type="corosync"/>
    <current_dc present="true" version="2.1.5-a3f44794f94" name="node02" id="2" with_quorum="true" mixed_version="false"/>
    <last_update time="Sun Dec 27 14:11:26 2026"/>
    <last_change time="Sun Dec 27 14:10:45 2026" user="root" client="crm_resource" origin="node02"/>
    <nodes_configured number="2"/>
    <resources_configured number="6" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="3" type="member"/>
    <node name="node02" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="true" resources_running="1" type="member"/>
  </nodes>
  <resources>
    <resource id="fence" resource_agent="stonith:fence_halab" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node01" id="1" cached="true"/>
    </resource>
    <group id="g_shop" number_resources="2" managed="true" disabled="false">
      <resource id="vip" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="shop" resource_agent="systemd:shop" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
    </group>
    <resource id="batch" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node02" id="2" cached="true"/>
    </resource>
    <clone id="db-clone" multi_state="true" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="db" resource_agent="ocf:site:Worker" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
      <resource id="db" resource_agent="ocf:site:Worker" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </clone>
  </resources>
  <node_history>
    <node name="node02">
      <resource_history id="shop" orphan="false" migration-threshold="1">
        <operation_history call="28" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:10:44 2026" exec-time="3ms" queue-time="0ms"/>
        <operation_history call="31" task="stop" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:10:47 2026" exec-time="2224ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="batch" orphan="false" migration-threshold="1000000">
        <operation_history call="34" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:11:02 2026" exec-time="520ms" queue-time="0ms"/>
        <operation_history call="35" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:11:03 2026" exec-time="16ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="2">
        <operation_history call="25" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:10:41 2026" exec-time="430ms" queue-time="0ms"/>
        <operation_history call="33" task="stop" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:10:47 2026" exec-time="180ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="2" fail-count="2" last-failure="Sun Dec 27 14:11:08 2026">
        <operation_history call="29" task="monitor" rc="8" rc_text="promoted" interval="4000ms" last-rc-change="Sun Dec 27 14:10:44 2026" exec-time="21ms" queue-time="1ms"/>
        <operation_history call="37" task="demote" rc="7" rc_text="not running" last-rc-change="Sun Dec 27 14:11:08 2026" exec-time="19ms" queue-time="0ms"/>
        <operation_history call="38" task="stop" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:11:08 2026" exec-time="375ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node01">
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="9" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:10:39 2026" exec-time="145ms" queue-time="0ms"/>
        <operation_history call="11" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Sun Dec 27 14:10:39 2026" exec-time="90ms" queue-time="9ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="2">
        <operation_history call="29" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:10:47 2026" exec-time="82ms" queue-time="0ms"/>
        <operation_history call="30" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:10:47 2026" exec-time="73ms" queue-time="2ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="1">
        <operation_history call="31" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:10:50 2026" exec-time="2186ms" queue-time="0ms"/>
        <operation_history call="32" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:10:50 2026" exec-time="1ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="batch" orphan="false" migration-threshold="1000000" fail-count="1000000" last-failure="Sun Dec 27 14:11:02 2026">
        <operation_history call="36" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:10:57 2026" exec-time="42ms" queue-time="0ms"/>
        <operation_history call="39" task="start" rc="1" rc_text="error" last-rc-change="Sun Dec 27 14:11:02 2026" exec-time="15ms" queue-time="1ms"/>
        <operation_history call="40" task="stop" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:11:02 2026" exec-time="318ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="2" fail-count="2" last-failure="Sun Dec 27 14:11:13 2026">
        <operation_history call="43" task="monitor" rc="8" rc_text="promoted" interval="4000ms" last-rc-change="Sun Dec 27 14:11:08 2026" exec-time="11ms" queue-time="0ms"/>
        <operation_history call="45" task="demote" rc="7" rc_text="not running" last-rc-change="Sun Dec 27 14:11:13 2026" exec-time="45ms" queue-time="0ms"/>
        <operation_history call="46" task="stop" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:11:13 2026" exec-time="457ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <failures>
    <failure op_key="db_demote_0" node="node02" exitstatus="not running" exitreason="" exitcode="7" call="37" status="complete" last-rc-change="2026-12-27 14:11:08Z" queued="0" exec="19" interval="0" task="demote"/>
    <failure op_key="batch_start_0" node="node01" exitstatus="error" exitreason="queue index is damaged" exitcode="1" call="39" status="complete" last-rc-change="2026-12-27 14:11:02Z" queued="1" exec="15" interval="0" task="start"/>
    <failure op_key="db_demote_0" node="node01" exitstatus="not running" exitreason="" exitcode="7" call="45" status="complete" last-rc-change="2026-12-27 14:11:13Z" queued="0" exec="45" interval="0" task="demote"/>
  </failures>
  <bans>
    <ban id="cli-ban-g_shop-on-node02" resource="g_shop" node="node02" weight="-1000000" promoted-only="false" master_only="false"/>
  </bans>
  <status code="0" message="OK"/>
</pacemaker-result>
