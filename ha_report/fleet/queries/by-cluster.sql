-- The clusters, the worst first: most findings of severity error, then most failed operations.
SELECT cluster,
       coalesce(bundles, 0) AS bundles,
       coalesce(errors, 0) AS errors,
       coalesce(failures, 0) AS failed_operations,
       greatest(last_error, last_failure) AS last,
       worst_cause,
       cause
FROM (SELECT cluster, count(*) FILTER (error IS NULL) AS bundles FROM chosen_bundles GROUP BY cluster)
FULL JOIN (
  SELECT cluster, count(*) AS failures, max(time) AS last_failure
  FROM counted_failures GROUP BY cluster
) USING (cluster)
FULL JOIN (SELECT cluster, count(*) AS errors, max(time) AS last_error FROM counted_errors GROUP BY cluster) USING (cluster)
LEFT JOIN (
  SELECT DISTINCT ON (cluster) cluster, mode(rule ORDER BY rule) AS worst_cause, cause
  FROM counted_errors GROUP BY cluster, cause
  ORDER BY cluster, count(*) DESC, cause
) USING (cluster)
WHERE coalesce(errors, 0) + coalesce(failures, 0) > 0 OR NOT $failing
ORDER BY errors DESC, failed_operations DESC, cluster
