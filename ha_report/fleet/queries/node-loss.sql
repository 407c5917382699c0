-- The clusters that would not survive the loss of a node, by the last bundle of each that could be rehearsed.
WITH last AS (
  SELECT cluster, arg_max(bundle, (coalesce(last_time, '-infinity'::TIMESTAMP), source)) AS bundle, max(last_time) AS as_of
  FROM chosen_bundles
  WHERE bundle IN (SELECT bundle FROM node_losses)
  GROUP BY cluster
)
SELECT * FROM (
SELECT cluster, node AS lost_node, result, array_to_string(services, ', ') AS services, why, as_of
FROM last JOIN node_losses USING (cluster, bundle)
WHERE result <> 'survives'
UNION ALL
-- Silence would pass for a good result.
SELECT cluster, NULL, 'not known', NULL, 'No bundle has a CIB with a service that runs, or an earlier version indexed them.', max(last_time)
FROM chosen_bundles
WHERE error IS NULL AND cluster NOT IN (SELECT cluster FROM last)
GROUP BY cluster
)
ORDER BY list_position(['will fail', 'at risk', 'not known'], result), cluster, lost_node
