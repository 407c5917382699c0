<pacemaker-result api-version="2.38" request="crm_mon -1 -r -f --output-as=xml">
  <summary>
    <stack type="corosync" pacemakerd-state="running"/>
    <current_dc present="true" version="3.0.0-3.0.0" name="node01" id="1" with_quorum="true" mixed_version="false"/>
    <last_update time="Sun Dec 27 14:09:01 2026" origin="node01"/>
    <last_change time="Sun Dec 27 14:08:27 2026" user="root" client="root" origin="node01"/>
    <nodes_configured number="2"/>
    <resources_configured number="6" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="true" resources_running="2" type="member"/>
    <node name="node02" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="false" resources_running="2" type="member"/>
  </nodes>
  <resources>
    <resource id="fence" resource_agent="stonith:fence_halab" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node01" id="1" cached="true"/>
    </resource>
    <group id="g_shop" number_resources="2" maintenance="false" managed="true" disabled="false">
      <resource id="vip" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
      <resource id="shop" resource_agent="systemd:shop" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
    </group>
    <resource id="batch" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node01" id="1" cached="true"/>
    </resource>
    <clone id="db-clone" multi_state="false" unique="false" maintenance="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="db" resource_agent="ocf:site:Worker" role="Stopped" active="false" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
      <resource id="db" resource_agent="ocf:site:Worker" role="Stopped" active="false" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </clone>
  </resources>
  <node_history>
    <node name="node01">
      <resource_history id="db" orphan="false" migration-threshold="3" fail-count="1" last-failure="Sun Dec 27 14:08:38 2026">
        <operation_history call="41" task="monitor" rc="7" rc_text="Not running" interval="5000ms" last-rc-change="Sun Dec 27 14:08:38 2026" exec-time="0ms" queue-time="0ms"/>
        <operation_history call="44" task="stop" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:08:39 2026" exec-time="335ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="batch" orphan="false" migration-threshold="3">
        <operation_history call="40" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:08:28 2026" exec-time="522ms" queue-time="0ms"/>
        <operation_history call="42" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:08:28 2026" exec-time="15ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="2">
        <operation_history call="50" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:08:47 2026" exec-time="4ms" queue-time="1ms"/>
        <operation_history call="52" task="stop" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:08:54 2026" exec-time="2453ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="45" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:08:42 2026" exec-time="43ms" queue-time="0ms"/>
        <operation_history call="46" task="monitor" rc="0" rc_text="OK" interval="60000ms" last-rc-change="Sun Dec 27 14:08:42 2026" exec-time="40ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="2">
        <operation_history call="48" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:08:45 2026" exec-time="63ms" queue-time="0ms"/>
        <operation_history call="54" task="stop" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:08:54 2026" exec-time="263ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node02">
      <resource_history id="vip" orphan="false" migration-threshold="2">
        <operation_history call="14" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:08:55 2026" exec-time="468ms" queue-time="0ms"/>
        <operation_history call="15" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:08:55 2026" exec-time="289ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="2">
        <operation_history call="16" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:08:58 2026" exec-time="2858ms" queue-time="0ms"/>
        <operation_history call="17" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:08:58 2026" exec-time="13ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <failures>
    <failure op_key="db_monitor_5000" node="node01" exitstatus="Not running" exitreason="" exitcode="7" call="41" status="Done" last-rc-change="2026-12-27 14:08:38Z" queued="0" exec="0" interval="5000" task="monitor"/>
  </failures>
  <status code="0" message="OK"/>
</pacemaker-result>
