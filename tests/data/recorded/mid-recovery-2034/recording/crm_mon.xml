<pacemaker-result api-version="2.38" request="crm_mon -1 -r -f --output-as=xml">
  <summary>
    <stack type="corosync" pacemakerd-state="running"/>
    <current_dc present="true" version="3.0.0-3.0.0" name="node01" id="1" with_quorum="true" mixed_version="false"/>
    <last_update time="Mon Dec 28 04:35:58 2026" origin="node01"/>
    <last_change time="Mon Dec 28 04:35:08 2026" user="root" client="root" origin="node02"/>
    <nodes_configured number="2"/>
    <resources_configured number="6" disabled="2" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="true" resources_running="2" type="member"/>
    <node name="node02" id="2" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="false" resources_running="1" type="member"/>
  </nodes>
  <resources>
    <resource id="fence" resource_agent="stonith:fence_halab" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node01" id="1" cached="true"/>
    </resource>
    <group id="g_shop" number_resources="2" maintenance="false" managed="true" disabled="true">
      <resource id="vip" resource_agent="ocf:heartbeat:IPaddr2" role="Stopped" target_role="Stopped" active="false" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
      <resource id="shop" resource_agent="systemd:shop" role="Stopped" target_role="Stopped" active="false" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </group>
    <resource id="batch" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node01" id="1" cached="true"/>
    </resource>
    <clone id="db-clone" multi_state="true" unique="false" maintenance="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="db" resource_agent="ocf:site:Worker" role="Promoted" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="true"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Stopped" active="false" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </clone>
  </resources>
  <node_attributes>
    <node name="node02">
      <attribute name="master-db" value="10"/>
    </node>
  </node_attributes>
  <node_history>
    <node name="node01">
      <resource_history id="db" orphan="false" migration-threshold="1">
        <operation_history call="38" task="stop" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 04:35:01 2026" exec-time="698ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="batch" orphan="false" migration-threshold="3">
        <operation_history call="39" task="start" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 04:35:33 2026" exec-time="604ms" queue-time="0ms"/>
        <operation_history call="40" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Mon Dec 28 04:35:33 2026" exec-time="76ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="shop" orphan="false" migration-threshold="3">
        <operation_history call="33" task="stop" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 04:34:52 2026" exec-time="3562ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="14" task="start" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 04:34:37 2026" exec-time="359ms" queue-time="0ms"/>
        <operation_history call="15" task="monitor" rc="0" rc_text="OK" interval="60000ms" last-rc-change="Mon Dec 28 04:34:38 2026" exec-time="213ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="1">
        <operation_history call="35" task="stop" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 04:34:52 2026" exec-time="1425ms" queue-time="3ms"/>
      </resource_history>
    </node>
    <node name="node02">
      <resource_history id="db" orphan="false" migration-threshold="1">
        <operation_history call="24" task="promote" rc="0" rc_text="OK" last-rc-change="Mon Dec 28 04:35:44 2026" exec-time="296ms" queue-time="0ms"/>
        <operation_history call="25" task="monitor" rc="8" rc_text="Promoted" interval="4000ms" last-rc-change="Mon Dec 28 04:35:44 2026" exec-time="59ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <fence_history>
    <fence_event action="reboot" target="node02" client="pacemaker-controld.222" origin="node01" status="success" delegate="node01" completed="2026-12-28 04:35:32.966858Z"/>
  </fence_history>
  <bans>
    <ban id="cli-ban-db-clone-on-node01" resource="db-clone" node="node01" weight="-1000000" promoted-only="false" master_only="false"/>
    <ban id="cli-ban-g_shop-on-node01" resource="g_shop" node="node01" weight="-1000000" promoted-only="false" master_only="false"/>
  </bans>
  <status code="0" message="OK"/>
</pacemaker-result>
