<pacemaker-result api-version="2.25" request="crm_mon -1 -r -f --output-as=xml">
  <pacemakerd sys_from="pacemakerd" state="running" last_updated="2026-12-28 08:46:17Z"/>
  <summary>
    <stack type="corosync"/>
    <current_dc present="true" version="2.1.5-a3f44794f94" name="node02" id="2" with_quorum="true" mixed_version="false"/>
    <last_update time="Mon Dec 28 08:46:17 2026"/>
    <last_change time="Mon Dec 28 08:45:39 2026" user="root" client="crm_resource" origin="node01"/>
    <nodes_configured number="3"/>
    <resources_configured number="8" disabled="3" blocked="1"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="false" resources_running="0" type="member"/>
    <node name="node02" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.16.1" shutdown="false" expected_up="true" is_dc="true" resources_running="3" type="member"/>
    <node name="remote01" id="remote01" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" shutdown="false" expected_up="false" is_dc="false" resources_running="3" type="remote"/>
  </nodes>
  <resources>
    <resource id="fence" resource_agent="stonith:fence_halab" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node02" id="2" cached="true"/>
    </resource>
    <group id="g_shop" number_resources="2" managed="true" disabled="false">
      <resource id="vip" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="remote01" id="remote01" cached="true"/>
      </resource>
      <resource id="shop" resource_agent="systemd:shop" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="remote01" id="remote01" cached="true"/>
      </resource>
    </group>
    <resource id="batch" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="remote01" id="remote01" cached="true"/>
    </resource>
    <clone id="db-clone" multi_state="true" unique="false" managed="true" disabled="true" failed="false" failure_ignored="false" target_role="Stopped">
      <resource id="db" resource_agent="ocf:site:Worker" role="Unpromoted" target_role="Stopped" active="true" orphaned="false" blocked="true" managed="false" failed="true" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Stopped" target_role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
      <resource id="db" resource_agent="ocf:site:Worker" role="Stopped" target_role="Stopped" active="false" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </clone>
    <resource id="remote01" resource_agent="ocf:pacemaker:remote" role="Started" active="true" orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node02" id="2" cached="true"/>
    </resource>
  </resources>
  <node_attributes>
    <node name="node02">
      <attribute name="master-db" value="5"/>
    </node>
  </node_attributes>
  <node_history>
    <node name="node02">
      <resource_history id="remote01" orphan="false" migration-threshold="1000000">
        <operation_history call="2" task="start" rc="0" rc_text="ok" last-rc-change="Mon Dec 28 08:45:58 2026" exec-time="0ms" queue-time="0ms"/>
        <operation_history call="3" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Mon Dec 28 08:46:06 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="28" task="start" rc="0" rc_text="ok" last-rc-change="Mon Dec 28 08:45:58 2026" exec-time="111ms" queue-time="0ms"/>
        <operation_history call="29" task="monitor" rc="0" rc_text="ok" interval="60000ms" last-rc-change="Mon Dec 28 08:45:58 2026" exec-time="147ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="3" fail-count="1000000" last-failure="Mon Dec 28 08:45:34 2026">
        <operation_history call="24" task="start" rc="0" rc_text="ok" last-rc-change="Mon Dec 28 08:45:25 2026" exec-time="796ms" queue-time="0ms"/>
        <operation_history call="27" task="stop" rc="1" rc_text="error" last-rc-change="Mon Dec 28 08:45:34 2026" exec-time="35ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="remote01">
      <resource_history id="vip" orphan="false" migration-threshold="3">
        <operation_history call="45" task="start" rc="0" rc_text="ok" last-rc-change="Mon Dec 28 08:45:59 2026" exec-time="783ms" queue-time="0ms"/>
        <operation_history call="46" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Mon Dec 28 08:46:00 2026" exec-time="519ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="1">
        <operation_history call="49" task="start" rc="0" rc_text="ok" last-rc-change="Mon Dec 28 08:46:04 2026" exec-time="3315ms" queue-time="0ms"/>
        <operation_history call="69" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Mon Dec 28 08:46:05 2026" exec-time="17ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="batch" orphan="false" migration-threshold="1">
        <operation_history call="72" task="probe" rc="0" rc_text="ok" last-rc-change="Mon Dec 28 08:46:06 2026" exec-time="46ms" queue-time="0ms"/>
        <operation_history call="72" task="probe" rc="0" rc_text="ok" last-rc-change="Mon Dec 28 08:46:06 2026" exec-time="46ms" queue-time="0ms"/>
        <operation_history call="73" task="monitor" rc="0" rc_text="ok" interval="5000ms" last-rc-change="Mon Dec 28 08:46:06 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <failures>
    <failure op_key="db_stop_0" node="node02" exitstatus="error" exitreason="a job is still open" exitcode="1" call="27" status="complete" last-rc-change="2026-12-28 08:45:34Z" queued="0" exec="35" interval="0" task="stop"/>
  </failures>
  <fence_history>
    <fence_event action="reboot" target="node01" client="pacemaker-controld.180" origin="node02" status="success" delegate="node02" completed="2026-12-28 08:45:58Z"/>
  </fence_history>
  <bans>
    <ban id="cli-ban-db-clone-on-node02" resource="db-clone" node="node02" weight="-1000000" promoted-only="false" master_only="false"/>
  </bans>
  <status code="0" message="OK"/>
</pacemaker-result>
