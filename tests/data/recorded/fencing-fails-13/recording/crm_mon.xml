<pacemaker-result api-version="2.25" request="crm_mon -1 -r -f --output-as=xml">
  <pacemakerd sys_from="pacemakerd" state="running" last_updated="2026-12-27 14:12:20Z"/>
  <summary>
    <stack type="corosync"/>
    <current_dc present="true" version="2.1.5-a3f44794f94" name="node02" id="2" with_quorum="true" mixed_version="false"/>
    <last_update time="Sun Dec 27 14:12:21 2026"/>
    <last_change time="Sun Dec 27 14:11:04 2026" user="root" client="crm_resource" origin="node02"/>
    <nodes_configured number="3"/>
    <resources_configured number="7" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="4" type="member"/>
    <node name="node02" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="true" resources_running="1" type="member"/>
    <node name="node03" id="3" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="1" type="member"/>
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
      <node name="node03" id="3" cached="true"/>
    </resource>
    <clone id="db-clone" multi_state="true" unique="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="db" resource_agent="ocf:site:Worker" role="Promoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Unpromoted" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </clone>
  </resources>
  <node_attributes>
    <node name="node01">
      <attribute name="master-db" value="10"/>
    </node>
    <node name="node02">
      <attribute name="master-db" value="5"/>
    </node>
  </node_attributes>
  <node_history>
    <node name="node03">
      <resource_history id="batch" orphan="false" migration-threshold="3">
        <operation_history call="18" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:11:49 2026" exec-time="535ms" queue-time="0ms"/>
        <operation_history call="19" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:11:50 2026" exec-time="32ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="1000000" fail-count="1000000" last-failure="Sun Dec 27 14:12:00 2026">
        <operation_history call="27" task="monitor" rc="8" rc_text="promoted" interval="4000ms" last-rc-change="Sun Dec 27 14:11:51 2026" exec-time="44ms" queue-time="0ms"/>
        <operation_history call="32" task="demote" rc="7" rc_text="not running" last-rc-change="Sun Dec 27 14:12:00 2026" exec-time="25ms" queue-time="0ms"/>
        <operation_history call="33" task="stop" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:12:00 2026" exec-time="448ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node01">
      <resource_history id="db" orphan="false" migration-threshold="1000000">
        <operation_history call="38" task="promote" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:12:01 2026" exec-time="113ms" queue-time="0ms"/>
        <operation_history call="39" task="monitor" rc="8" rc_text="promoted" interval="4000ms" last-rc-change="Sun Dec 27 14:12:01 2026" exec-time="24ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="1">
        <operation_history call="34" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:11:49 2026" exec-time="2869ms" queue-time="0ms"/>
        <operation_history call="35" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:11:49 2026" exec-time="15ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="10" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:10:55 2026" exec-time="129ms" queue-time="0ms"/>
        <operation_history call="11" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Sun Dec 27 14:10:55 2026" exec-time="151ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="2">
        <operation_history call="26" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:10:55 2026" exec-time="141ms" queue-time="0ms"/>
        <operation_history call="27" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:10:55 2026" exec-time="47ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node02">
      <resource_history id="batch" orphan="false" migration-threshold="3">
        <operation_history call="28" task="stop" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:11:05 2026" exec-time="335ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="1000000">
        <operation_history call="24" task="start" rc="0" rc_text="ok" last-rc-change="Sun Dec 27 14:10:55 2026" exec-time="606ms" queue-time="3ms"/>
        <operation_history call="26" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Sun Dec 27 14:10:58 2026" exec-time="41ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <failures>
    <failure op_key="db_demote_0" node="node03" exitstatus="not running" exitreason="" exitcode="7" call="32" status="complete" last-rc-change="2026-12-27 14:12:00Z" queued="0" exec="25" interval="0" task="demote"/>
  </failures>
  <fence_history>
    <fence_event action="reboot" target="node03" client="pacemaker-controld.180" origin="node02" status="failed" exit-reason="Fence agent did not complete within 10s" delegate="node02" completed="2026-12-27 14:11:44Z"/>
    <fence_event action="reboot" target="node03" client="pacemaker-controld.180" origin="node02" status="failed" exit-reason="Fence agent did not complete within 10s" delegate="node01" completed="2026-12-27 14:11:32Z"/>
  </fence_history>
  <status code="0" message="OK"/>
</pacemaker-result>
