<pacemaker-result api-version="2.38" request="crm_mon -1 -r -f --output-as=xml">
  <summary>
    <stack type="corosync" pacemakerd-state="running"/>
    <current_dc present="true" version="3.0.0-3.0.0" name="node03" id="3" with_quorum="true" mixed_version="false"/>
    <last_update time="Sun Dec 27 14:11:49 2026" origin="node02"/>
    <last_change time="Sun Dec 27 14:11:11 2026" user="hacluster" client="hacluster" origin="node01"/>
    <nodes_configured number="3"/>
    <resources_configured number="7" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="false" resources_running="3" type="member"/>
    <node name="node02" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="false" resources_running="3" type="member"/>
    <node name="node03" id="3" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="true" resources_running="1" type="member"/>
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
    <clone id="db-clone" multi_state="false" unique="false" maintenance="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="db" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node03" id="3" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
    </clone>
  </resources>
  <node_history>
    <node name="node03">
      <resource_history id="vip" orphan="false" migration-threshold="1000000">
        <operation_history call="30" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:10:51 2026" exec-time="102ms" queue-time="0ms"/>
        <operation_history call="36" task="stop" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:10:56 2026" exec-time="139ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="1000000">
        <operation_history call="32" task="stop" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:10:56 2026" exec-time="2905ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="batch" orphan="false" migration-threshold="1" fail-count="1" last-failure="Sun Dec 27 14:10:59 2026">
        <operation_history call="34" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:10:54 2026" exec-time="14ms" queue-time="0ms"/>
        <operation_history call="34" task="monitor" rc="1" rc_text="Error occurred" interval="5000ms" last-rc-change="Sun Dec 27 14:10:59 2026" exec-time="0ms" queue-time="0ms"/>
        <operation_history call="38" task="stop" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:11:00 2026" exec-time="330ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="3">
        <operation_history call="24" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:10:40 2026" exec-time="606ms" queue-time="0ms"/>
        <operation_history call="26" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:10:41 2026" exec-time="37ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node01">
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="25" task="monitor" rc="0" rc_text="OK" interval="60000ms" last-rc-change="Sun Dec 27 14:10:40 2026" exec-time="185ms" queue-time="0ms"/>
        <operation_history call="32" task="stop" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:10:45 2026" exec-time="2ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="1000000" fail-count="1" last-failure="Sun Dec 27 14:11:19 2026">
        <operation_history call="42" task="monitor" rc="7" rc_text="Not running" interval="5000ms" last-rc-change="Sun Dec 27 14:11:19 2026" exec-time="0ms" queue-time="0ms"/>
        <operation_history call="60" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:11:22 2026" exec-time="496ms" queue-time="0ms"/>
        <operation_history call="61" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:11:22 2026" exec-time="292ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="3">
        <operation_history call="39" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:10:54 2026" exec-time="529ms" queue-time="0ms"/>
        <operation_history call="40" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:10:54 2026" exec-time="15ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="1000000">
        <operation_history call="54" task="probe" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:11:11 2026" exec-time="8ms" queue-time="0ms"/>
        <operation_history call="62" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:11:25 2026" exec-time="2673ms" queue-time="0ms"/>
        <operation_history call="63" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:11:25 2026" exec-time="2ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node02">
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="10" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:10:50 2026" exec-time="31ms" queue-time="1ms"/>
        <operation_history call="11" task="monitor" rc="0" rc_text="OK" interval="60000ms" last-rc-change="Sun Dec 27 14:10:50 2026" exec-time="48ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="batch" orphan="false" migration-threshold="1">
        <operation_history call="31" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:11:00 2026" exec-time="510ms" queue-time="0ms"/>
        <operation_history call="32" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:11:00 2026" exec-time="19ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="3">
        <operation_history call="26" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:10:50 2026" exec-time="525ms" queue-time="0ms"/>
        <operation_history call="28" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:10:51 2026" exec-time="30ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <failures>
    <failure op_key="batch_monitor_5000" node="node03" exitstatus="Error occurred" exitreason="health check gave no answer" exitcode="1" call="34" status="Done" last-rc-change="2026-12-27 14:10:59Z" queued="0" exec="0" interval="5000" task="monitor"/>
    <failure op_key="vip_monitor_5000" node="node01" exitstatus="Not running" exitreason="" exitcode="7" call="42" status="Done" last-rc-change="2026-12-27 14:11:19Z" queued="0" exec="0" interval="5000" task="monitor"/>
  </failures>
  <fence_history>
    <fence_event action="reboot" target="node02" client="pacemaker-controld.211" origin="node03" status="success" delegate="node01" completed="2026-12-27 14:10:40.497344Z"/>
  </fence_history>
  <status code="0" message="OK"/>
</pacemaker-result>
