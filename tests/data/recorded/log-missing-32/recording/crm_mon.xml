<pacemaker-result api-version="2.38" request="crm_mon -1 -r -f --output-as=xml">
  <summary>
    <stack type="corosync" pacemakerd-state="running"/>
    <current_dc present="true" version="3.0.0-3.0.0" name="node02" id="2" with_quorum="true" mixed_version="false"/>
    <last_update time="Sun Dec 27 14:20:12 2026" origin="node02"/>
    <last_change time="Sun Dec 27 14:19:42 2026" user="root" client="root" origin="node02"/>
    <nodes_configured number="2"/>
    <resources_configured number="6" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="false" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" shutdown="false" expected_up="false" is_dc="false" resources_running="0" type="member"/>
    <node name="node02" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="true" resources_running="3" type="member"/>
  </nodes>
  <resources>
    <resource id="fence" resource_agent="stonith:fence_halab" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node02" id="2" cached="true"/>
    </resource>
    <group id="g_shop" number_resources="2" maintenance="false" managed="true" disabled="false">
      <resource id="vip" resource_agent="ocf:heartbeat:IPaddr2" role="Stopped" active="false" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
      <resource id="shop" resource_agent="systemd:shop" role="Stopped" active="false" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </group>
    <resource id="batch" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node02" id="2" cached="true"/>
    </resource>
    <clone id="db-clone" multi_state="false" unique="false" maintenance="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="db" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Stopped" active="false" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </clone>
  </resources>
  <node_history>
    <node name="node02">
      <resource_history id="batch" orphan="false" migration-threshold="2">
        <operation_history call="23" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:18:55 2026" exec-time="584ms" queue-time="0ms"/>
        <operation_history call="25" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:18:55 2026" exec-time="19ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="1">
        <operation_history call="32" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:19:33 2026" exec-time="9ms" queue-time="0ms"/>
        <operation_history call="34" task="stop" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:19:44 2026" exec-time="2516ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="29" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:19:18 2026" exec-time="124ms" queue-time="0ms"/>
        <operation_history call="30" task="monitor" rc="0" rc_text="OK" interval="60000ms" last-rc-change="Sun Dec 27 14:19:18 2026" exec-time="116ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="1">
        <operation_history call="24" task="start" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:18:55 2026" exec-time="575ms" queue-time="0ms"/>
        <operation_history call="26" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:18:56 2026" exec-time="38ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="3">
        <operation_history call="28" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:19:18 2026" exec-time="501ms" queue-time="0ms"/>
        <operation_history call="36" task="stop" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:19:44 2026" exec-time="369ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <fence_history>
    <fence_event action="reboot" target="node01" client="pacemaker-controld.213" origin="node02" status="success" delegate="node02" completed="2026-12-27 14:19:28.073317Z"/>
  </fence_history>
  <bans>
    <ban id="cli-ban-g_shop-on-node02" resource="g_shop" node="node02" weight="-1000000" promoted-only="false" master_only="false"/>
  </bans>
  <status code="0" message="OK"/>
</pacemaker-result>
