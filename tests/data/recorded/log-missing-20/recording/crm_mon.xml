<pacemaker-result api-version="2.25" request="crm_mon -1 -r -f --output-as=xml">
  <pacemakerd sys_from="pacemakerd" state="running" last_updated="2026-12-27 14:15:10Z"/>
  <summary>
    <stack type="corosync"/>
    <current_dc present="true" version="2.1.5-a3f44794f94" name="node03" id="3" with_quorum="true" mixed_version="false"/>
    <last_update time="Sun Dec 27 14:15:11 2026"/>
    <last_change time="Sun Dec 27 14:14:36 2026" user="root" client="crm_resource" origin="node02"/>
    <nodes_configured number="3"/>
    <resources_configured number="7" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="1" type="member"/>
    <node name="node02" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="5" type="member"/>
    <node name="node03" id="3" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="true" resources_running="1" type="member"/>
  </nodes>
  <resources>
    <resource id="fence" resource_agent="stonith:fence_halab" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node02" id="2" cached="true"/>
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
      <node name="node02" id="2" cached="true"/>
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
      <resource_history id="batch" orphan="false" migration-threshold="1000000" fail-count="1" last-failure="Sun Dec 27 14:14:44 2026">
        <operation_history call="25" task="monitor" rc="7" rc_text="not running" interval="5000ms" last-rc-change="Sun Dec 27 14:14:44 2026" exec-time="0ms" queue-time="0ms"/>
        <operation_history call="35" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:14:44 2026" exec-time="543ms" queue-time="0ms"/>
        <operation_history call="36" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:14:45 2026" exec-time="28ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="1000000">
        <operation_history call="31" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:14:40 2026" exec-time="3065ms" queue-time="0ms"/>
        <operation_history call="32" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:14:40 2026" exec-time="30ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="27" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:14:19 2026" exec-time="69ms" queue-time="0ms"/>
        <operation_history call="28" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Sun Dec 27 14:14:19 2026" exec-time="139ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="3">
        <operation_history call="24" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:14:13 2026" exec-time="865ms" queue-time="2ms"/>
        <operation_history call="26" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:14:14 2026" exec-time="106ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="1000000">
        <operation_history call="29" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:14:35 2026" exec-time="677ms" queue-time="0ms"/>
        <operation_history call="30" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:14:36 2026" exec-time="341ms" queue-time="1ms"/>
      </resource_history>
    </node>
    <node name="node01">
      <resource_history id="db" orphan="false" migration-threshold="3">
        <operation_history call="23" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:14:31 2026" exec-time="625ms" queue-time="0ms"/>
        <operation_history call="24" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:14:32 2026" exec-time="45ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node03">
      <resource_history id="shop" orphan="false" migration-threshold="1000000">
        <operation_history call="28" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:14:26 2026" exec-time="17ms" queue-time="0ms"/>
        <operation_history call="30" task="stop" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:14:35 2026" exec-time="3160ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="3">
        <operation_history call="23" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:14:13 2026" exec-time="550ms" queue-time="0ms"/>
        <operation_history call="24" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:14:13 2026" exec-time="247ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="1000000">
        <operation_history call="26" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:14:23 2026" exec-time="304ms" queue-time="1ms"/>
        <operation_history call="32" task="stop" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:14:35 2026" exec-time="447ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <failures>
    <failure op_key="batch_monitor_5000" node="node02" exitstatus="not running" exitreason="" exitcode="7" call="25" status="complete" last-rc-change="2026-12-27 14:14:44Z" queued="0" exec="0" interval="5000" task="monitor"/>
  </failures>
  <bans>
    <ban id="cli-ban-g_shop-on-node03" resource="g_shop" node="node03" weight="-1000000" promoted-only="false" master_only="false"/>
  </bans>
  <status code="0" message="OK"/>
</pacemaker-result>
