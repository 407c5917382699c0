<pacemaker-result api-version="2.38" request="crm_mon -1 -r -f --output-as=xml">
  <summary>
    <stack type="corosync" pacemakerd-state="running"/>
    <current_dc present="true" version="3.0.0-3.0.0" name="node01" id="1" with_quorum="true" mixed_version="false"/>
    <last_update time="Sun Dec 27 14:17:30 2026" origin="node01"/>
    <last_change time="Sun Dec 27 14:17:05 2026" user="root" client="root" origin="node01"/>
    <nodes_configured number="2"/>
    <resources_configured number="6" disabled="0" blocked="0"/>
    <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="stop" maintenance-mode="false" stop-all-resources="false" stonith-timeout-ms="60000" priority-fencing-delay-ms="0"/>
  </summary>
  <nodes>
    <node name="node01" id="1" online="true" standby="true" standby_onfail="false" maintenance="false" pending="false" unclean="false" health="green" feature_set="3.20.0" shutdown="false" expected_up="true" is_dc="true" resources_running="0" type="member"/>
    <node name="node02" id="2" online="false" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="true" health="green" shutdown="false" expected_up="true" is_dc="false" resources_running="5" type="member"/>
  </nodes>
  <resources>
    <resource id="fence" resource_agent="stonith:fence_halab" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node02" id="2" cached="false"/>
    </resource>
    <group id="g_shop" number_resources="2" maintenance="false" managed="true" disabled="false">
      <resource id="vip" resource_agent="ocf:heartbeat:IPaddr2" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="false"/>
      </resource>
      <resource id="shop" resource_agent="systemd:shop" role="Starting" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="false"/>
      </resource>
    </group>
    <resource id="batch" resource_agent="ocf:site:Worker" role="Started" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
      <node name="node02" id="2" cached="false"/>
    </resource>
    <clone id="db-clone" multi_state="true" unique="false" maintenance="false" managed="true" disabled="false" failed="false" failure_ignored="false">
      <resource id="db" resource_agent="ocf:site:Worker" role="Promoted" active="true" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1">
        <node name="node02" id="2" cached="false"/>
      </resource>
      <resource id="db" resource_agent="ocf:site:Worker" role="Stopped" active="false" orphaned="false" blocked="false" maintenance="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>
    </clone>
  </resources>
  <node_history>
    <node name="node01">
      <resource_history id="fence" orphan="false" migration-threshold="1000000">
        <operation_history call="11" task="monitor" rc="0" rc_text="OK" interval="60000ms" last-rc-change="Sun Dec 27 14:16:06 2026" exec-time="153ms" queue-time="0ms"/>
        <operation_history call="33" task="stop" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:16:26 2026" exec-time="2ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="vip" orphan="false" migration-threshold="3">
        <operation_history call="30" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:16:23 2026" exec-time="346ms" queue-time="0ms"/>
        <operation_history call="40" task="stop" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:16:29 2026" exec-time="338ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="batch" orphan="false" migration-threshold="1">
        <operation_history call="27" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:16:07 2026" exec-time="52ms" queue-time="0ms"/>
        <operation_history call="36" task="stop" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:16:26 2026" exec-time="365ms" queue-time="0ms"/>
      </resource_history>
      <resource_history id="db" orphan="false" migration-threshold="3">
        <operation_history call="28" task="monitor" rc="0" rc_text="OK" interval="5000ms" last-rc-change="Sun Dec 27 14:16:08 2026" exec-time="44ms" queue-time="0ms"/>
        <operation_history call="38" task="stop" rc="0" rc_text="OK" last-rc-change="Sun Dec 27 14:16:26 2026" exec-time="467ms" queue-time="0ms"/>
      </resource_history>
    </node>
  </node_history>
  <fence_history>
    <fence_event action="off" target="node02" client="pacemaker-controld.228" origin="node01" status="failed" delegate="node01" completed="2026-12-27 14:17:21.357323Z"/>
    <fence_event action="off" target="node02" client="pacemaker-controld.228" origin="node01" status="failed" delegate="node01" completed="2026-12-27 14:17:18.137323Z"/>
    <fence_event action="off" target="node02" client="pacemaker-controld.228" origin="node01" status="failed" delegate="node01" completed="2026-12-27 14:17:12.377324Z"/>
    <fence_event action="off" target="node02" client="pacemaker-controld.228" origin="node01" status="failed" delegate="node01" completed="2026-12-27 14:17:09.129324Z"/>
    <fence_event action="off" target="node02" client="pacemaker-controld.228" origin="node01" status="failed" delegate="node01" completed="2026-12-27 14:17:03.601324Z"/>
    <fence_event action="off" target="node02" client="pacemaker-controld.228" origin="node01" status="failed" delegate="node01" completed="2026-12-27 14:17:00.293324Z"/>
    <fence_event action="off" target="node02" client="pacemaker-controld.228" origin="node01" status="failed" delegate="node01" completed="2026-12-27 14:16:57.081324Z"/>
    <fence_event action="off" target="node02" client="pacemaker-controld.228" origin="node01" status="failed" delegate="node01" completed="2026-12-27 14:16:52.209325Z"/>
    <fence_event action="off" target="node02" client="pacemaker-controld.228" origin="node01" status="failed" delegate="node01" completed="2026-12-27 14:16:47.177325Z"/>
    <fence_event action="off" target="node02" client="pacemaker-controld.228" origin="node01" status="failed" delegate="node01" completed="2026-12-27 14:16:43.961325Z"/>
  </fence_history>
  <bans>
    <ban id="cli-ban-db-clone-on-node02" resource="db-clone" node="node02" weight="-1000000" promoted-only="false" master_only="false"/>
  </bans>
  <status code="0" message="OK"/>
</pacemaker-result>
