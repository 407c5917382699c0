<pacemaker-result api-version="2.38" request="crm_mon -1 -r -f --output-as=xml">
  <summary>
    <stack type="corosync" pacemakerd-state="running"/>
    <current_dc present="true" version="3.0.0-3.0.0" name="node01" id="1" with_quorum="true" mixed_version="false"/>
    <last_update time="Sun Dec 27 15:01:43 2026" origin="node03"/>
    <last_change time="Sun Dec 27 15:00:54 2026" user="root" client="root" origin="node01"/>
    <nodes_configured number="4"/>
    <resources_configured number="9" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="true" resources_running="2" type="member"/>
    <node name="node02" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="false" resources_running="3" type="member"/>
    <node name="node03" id="3" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="false" resources_running="3" type="member"/>
    <node name="remote01" id="remote01" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" shutdown="false" expected_up="false" is_dc="false" resources_running="1" type="remote"/>
  </nodes>
  <resources>
    <resource id="fence" resource_agent="stonith:fence_halab" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node02" id="2" cached="true"/>
    </resource>
    <group id="g_shop" number_resources="2" maintenance="false" managed="true" disabled="false">
      <resource id="vip" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node03" id="3" cached="true"/>
      </resource>
      <resource id="shop" resource_agent="systemd:shop" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node03" id="3" cached="true"/>
      </resource>
    </group>
    <resource id="batch" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node02" id="2" cached="true"/>
    </resource>
    <clone id="db-clone" multi_state="false" unique="false" maintenance="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="db" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node03" id="3" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="remote01" id="remote01" cached="true"/>
      </resource>
    </clone>
    <resource id="remote01" resource_agent="ocf:pacemaker:remote" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node01" id="1" cached="true"/>
    </resource>
  </resources>
  <node_history>
    <node name="node01">
      <resource_history id="batch" orphan="false" migration-threshold="1" fail-count="1000000" last-failure="Sun Dec 27 15:00:54 2026">
        <operation_history call="26" task="start" rc="1" rc_text="Error occurred" last-rc-change="Sun Dec 27 15:00:54 2026" exec-time="17ms" queue-time="0ms"/>
        <operation_history call="27" task="stop" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 15:00:54 2026" exec-time="317ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="1000000">
        <operation_history call="24" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 15:00:41 2026" exec-time="580ms" queue-time="0ms"/>
        <operation_history call="25" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 15:00:41 2026" exec-time="53ms" queue-time="6ms"/>
      </resource_history>
      <resource_history id="remote01" orphan="false" migration-threshold="1000000" fail-count="2" last-failure="Sun Dec 27 15:01:05 2026">
        <operation_history call="6" task="monitor" rc="1" rc_text="Error occurred" interval="5000ms" last-rc-change="Sun Dec 27 15:01:05 2026" exec-time="0ms" queue-time="0ms"/>
        <operation_history call="8" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 15:01:09 2026" exec-time="0ms" queue-time="0ms"/>
        <operation_history call="9" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 15:01:13 2026" exec-time="0ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node03">
      <resource_history id="shop" orphan="false" migration-threshold="1000000">
        <operation_history call="27" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 15:00:43 2026" exec-time="2501ms" queue-time="0ms"/>
        <operation_history call="29" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 15:00:43 2026" exec-time="2ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="2">
        <operation_history call="24" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 15:00:40 2026" exec-time="978ms" queue-time="1ms"/>
        <operation_history call="26" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 15:00:41 2026" exec-time="127ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="1000000">
        <operation_history call="25" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 15:00:41 2026" exec-time="597ms" queue-time="0ms"/>
        <operation_history call="28" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 15:00:41 2026" exec-time="123ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node02">
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="14" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 15:00:37 2026" exec-time="366ms" queue-time="0ms"/>
        <operation_history call="15" task="monitor" rc="0" rc_text="OK" interval="60000ms" last-rc-change="Sun Dec 27 15:00:38 2026" exec-time="197ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="batch" orphan="false" migration-threshold="1">
        <operation_history call="28" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 15:01:08 2026" exec-time="524ms" queue-time="0ms"/>
        <operation_history call="29" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 15:01:09 2026" exec-time="15ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="1000000">
        <operation_history call="26" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 15:00:41 2026" exec-time="582ms" queue-time="0ms"/>
        <operation_history call="27" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 15:00:41 2026" exec-time="115ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="remote01">
      <resource_history id="db" orphan="false" migration-threshold="1000000">
        <operation_history call="24" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 15:01:13 2026" exec-time="514ms" queue-time="0ms"/>
        <operation_history call="25" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 15:01:13 2026" exec-time="6ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <failures>
    <failure op_key="batch_start_0" node="node01" exitstatus="Error occurred" exitreason="licence check failed" exitcode="1" call="26" status="Done" last-rc-change="2026-12-27 15:00:54Z" queued="0" exec="17" interval="0" task="start"/>
    <failure op_key="remote01_monitor_5000" node="node01" exitstatus="Error occurred" exitreason="Remote connection unexpectedly dropped during monitor" exitcode="1" call="6" status="Error" last-rc-change="2026-12-27 15:01:05Z" queued="0" exec="0" interval="5000" task="monitor"/>
  </failures>
  <fence_history>
    <fence_event action="reboot" target="remote01" client="pacemaker-controld.236" origin="node01" status="success" delegate="node02" completed="2026-12-27 15:01:08.521190Z"/>
    <fence_event action="reboot" target="remote01" client="pacemaker-controld.236" origin="node01" status="success" delegate="node02" completed="2026-12-27 15:00:50.373191Z"/>
  </fence_history>
  <status code="0" message="OK"/>
</pacemaker-result>
