<pacemaker-result api-version="2.38" request="crm_mon -1 -r -f --output-as=xml">
  <summary>
    <stack type="corosync" pacemakerd-state="running"/>
    <current_dc present="true" version="3.0.0-3.0.0" name="node01" id="1" with_quorum="true" mixed_version="false"/>
    <last_update time="Tue Dec 29 15:43:33 2026" origin="node03"/>
    <last_change time="Tue Dec 29 15:43:03 2026" user="hacluster" client="hacluster" origin="node01"/>
    <nodes_configured number="3"/>
    <resources_configured number="7" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="true" resources_running="2" type="member"/>
    <node name="node02" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="false" resources_running="2" type="member"/>
    <node name="node03" id="3" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="false" resources_running="3" type="member"/>
  </nodes>
  <resources>
    <resource id="fence" resource_agent="stonith:fence_halab" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node01" id="1" cached="true"/>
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
        <node name="node02" id="2" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node01" id="1" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node03" id="3" cached="true"/>
      </resource>
    </clone>
  </resources>
  <node_history>
    <node name="node02">
      <resource_history id="batch" orphan="false" migration-threshold="1000000">
        <operation_history call="18" task="start" rc="0" rc_text="OK" last-rc-change="Tue Dec 29 15:42:58 2026" exec-time="545ms" queue-time="0ms"/>
        <operation_history call="19" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Tue Dec 29 15:42:59 2026" exec-time="70ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="3">
        <operation_history call="25" task="start" rc="0" rc_text="OK" last-rc-change="Tue Dec 29 15:42:59 2026" exec-time="545ms" queue-time="0ms"/>
        <operation_history call="26" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Tue Dec 29 15:42:59 2026" exec-time="33ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node01">
      <resource_history id="db" orphan="false" migration-threshold="3">
        <operation_history call="25" task="start" rc="0" rc_text="OK" last-rc-change="Tue Dec 29 15:38:38 2026" exec-time="600ms" queue-time="0ms"/>
        <operation_history call="26" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Tue Dec 29 15:38:39 2026" exec-time="44ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="1">
        <operation_history call="34" task="stop" rc="0" rc_text="OK" last-rc-change="Tue Dec 29 15:40:13 2026" exec-time="2940ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="14" task="start" rc="0" rc_text="OK" last-rc-change="Tue Dec 29 15:38:38 2026" exec-time="283ms" queue-time="0ms"/>
        <operation_history call="18" task="monitor" rc="0" rc_text="OK" interval="60000ms" last-rc-change="Tue Dec 29 15:38:38 2026" exec-time="356ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="1000000">
        <operation_history call="36" task="stop" rc="0" rc_text="OK" last-rc-change="Tue Dec 29 15:40:13 2026" exec-time="362ms" queue-time="0ms"/>
      </resource_history>
    </node>
    <node name="node03">
      <resource_history id="db" orphan="false" migration-threshold="3">
        <operation_history call="27" task="start" rc="0" rc_text="OK" last-rc-change="Tue Dec 29 15:41:46 2026" exec-time="599ms" queue-time="0ms"/>
        <operation_history call="28" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Tue Dec 29 15:41:47 2026" exec-time="82ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="1">
        <operation_history call="16" task="start" rc="0" rc_text="OK" last-rc-change="Tue Dec 29 15:41:45 2026" exec-time="3273ms" queue-time="0ms"/>
        <operation_history call="17" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Tue Dec 29 15:41:45 2026" exec-time="23ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="1000000">
        <operation_history call="10" task="start" rc="0" rc_text="OK" last-rc-change="Tue Dec 29 15:41:41 2026" exec-time="601ms" queue-time="0ms"/>
        <operation_history call="11" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Tue Dec 29 15:41:41 2026" exec-time="489ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <fence_history>
    <fence_event action="reboot" target="node02" client="pacemaker-controld.227" origin="node01" status="success" delegate="node01" completed="2026-12-29 15:42:50.075333Z"/>
    <fence_event action="reboot" target="node03" client="pacemaker-controld.212" origin="node02" status="success" delegate="node01" completed="2026-12-29 15:41:26.943332Z"/>
  </fence_history>
  <status code="0" message="OK"/>
</pacemaker-result>
