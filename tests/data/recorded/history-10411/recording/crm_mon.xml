<pacemaker-result api-version="2.25" request="crm_mon -1 -r -f --output-as=xml">
  <pacemakerd sys_from="pacemakerd" state="running" last_updated="2026-12-29 12:59:47Z"/>
  <summary>
    <stack type="corosync"/>
    <current_dc present="true" version="2.1.5-a3f44794f94" name="node02" id="2" with_quorum="true" mixed_version="false"/>
    <last_update time="Tue Dec 29 12:59:48 2026"/>
    <last_change time="Tue Dec 29 12:57:48 2026" user="hacluster" client="crmd" origin="node01"/>
    <nodes_configured number="2"/>
    <resources_configured number="6" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="3" type="member"/>
    <node name="node02" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="true" resources_running="3" type="member"/>
  </nodes>
  <resources>
    <resource id="fence" resource_agent="stonith:fence_halab" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node02" id="2" cached="true"/>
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
      <resource id="db" resource_agent="ocf:site:Worker" role="Promoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Unpromoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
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
      <resource_history id="batch" orphan="false" migration-threshold="2">
        <operation_history call="26" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 12:55:59 2026" exec-time="533ms" queue-time="3ms"/>
        <operation_history call="27" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Tue Dec 29 12:56:00 2026" exec-time="29ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="3" fail-count="1000000" last-failure="Tue Dec 29 12:57:49 2026">
        <operation_history call="30" task="start" rc="1" rc_text="error" last-rc-change="Tue Dec 29 12:57:49 2026" exec-time="2345ms" queue-time="0ms"/>
        <operation_history call="31" task="stop" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 12:57:51 2026" exec-time="2366ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="34" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 12:59:03 2026" exec-time="88ms" queue-time="0ms"/>
        <operation_history call="35" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Tue Dec 29 12:59:03 2026" exec-time="47ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="2">
        <operation_history call="24" task="promote" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 12:54:57 2026" exec-time="148ms" queue-time="0ms"/>
        <operation_history call="25" task="monitor" rc="8" rc_text="promoted" interval="4000ms" last-rc-change="Tue Dec 29 12:54:57 2026" exec-time="22ms" queue-time="2ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="3">
        <operation_history call="37" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Tue Dec 29 12:59:03 2026" exec-time="167ms" queue-time="0ms"/>
        <operation_history call="39" task="stop" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 12:59:13 2026" exec-time="170ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node01">
      <resource_history id="vip" orphan="false" migration-threshold="3">
        <operation_history call="14" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 12:59:13 2026" exec-time="211ms" queue-time="0ms"/>
        <operation_history call="15" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Tue Dec 29 12:59:14 2026" exec-time="158ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="3">
        <operation_history call="16" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 12:59:16 2026" exec-time="2386ms" queue-time="0ms"/>
        <operation_history call="17" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Tue Dec 29 12:59:16 2026" exec-time="4ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="2">
        <operation_history call="27" task="start" rc="0" rc_text="ok" last-rc-change="Tue Dec 29 12:59:16 2026" exec-time="619ms" queue-time="0ms"/>
        <operation_history call="28" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Tue Dec 29 12:59:17 2026" exec-time="30ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <failures>
    <failure op_key="shop_start_0" node="node02" exitstatus="error" exitreason="failed" exitcode="1" call="30" status="complete" last-rc-change="2026-12-29 12:57:49Z" queued="0" exec="2345" interval="0" task="start"/>
  </failures>
  <fence_history>
    <fence_event action="reboot" target="node01" client="pacemaker-controld.104" origin="node02" status="success" delegate="node02" completed="2026-12-29 12:59:01Z"/>
    <fence_event action="reboot" target="node02" client="pacemaker-controld.197" origin="node01" status="success" delegate="node01" completed="2026-12-29 12:54:55Z"/>
  </fence_history>
  <status code="0" message="OK"/>
</pacemaker-result>
