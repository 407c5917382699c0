-- The versions in use, with what failed in the bundles that have them.
WITH installed AS (
  SELECT DISTINCT package, version, bundle
  FROM versions
  WHERE package IN ('pacemaker', 'corosync', 'resource-agents', 'fence-agents', 'cluster-glue', 'heartbeat',
                    'libqb', 'kernel', 'distribution')
), counts AS (
  SELECT bundle, cluster, coalesce(failed_operations, 0) AS failed_operations, coalesce(errors, 0) AS errors
  FROM (SELECT bundle, cluster FROM chosen_bundles)
  LEFT JOIN (SELECT bundle, count(*) AS failed_operations FROM counted_failures GROUP BY bundle) USING (bundle)
  LEFT JOIN (SELECT bundle, count(*) AS errors FROM counted_errors GROUP BY bundle) USING (bundle)
)
SELECT package,
       version,
       count(DISTINCT cluster) AS clusters,
       count(*) AS bundles,
       sum(failed_operations)::BIGINT AS failed_operations,
       round(sum(failed_operations) / count(*), 2) AS failures_a_bundle,
       round(sum(errors) / count(*), 2) AS errors_a_bundle
FROM installed JOIN counts USING (bundle)
GROUP BY package, version
ORDER BY package, clusters DESC, bundles DESC, version
