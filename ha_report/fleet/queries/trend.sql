-- Month by month: clusters with failures, failed operations, findings of severity error, and the cause most often found.
-- The causes are ranked as in top-causes.
WITH troubles AS (
  SELECT coalesce(strftime(time, '%Y-%m'), 'unknown') AS month, cluster, NULL AS cause, NULL AS rule FROM counted_failures
  UNION ALL
  SELECT coalesce(strftime(time, '%Y-%m'), 'unknown'), cluster, cause, rule FROM counted_errors
), commonest AS (
  SELECT DISTINCT ON (month) month, mode(rule ORDER BY rule) AS usual_cause, cause
  FROM troubles WHERE cause IS NOT NULL
  GROUP BY month, cause
  ORDER BY month, count(DISTINCT cluster) DESC, count(*) DESC, cause
)
SELECT *
FROM (
  SELECT month,
         count(DISTINCT cluster) AS clusters,
         count(*) FILTER (cause IS NULL) AS failed_operations,
         count(cause) AS errors
  FROM troubles GROUP BY month
)
LEFT JOIN commonest USING (month)
ORDER BY month
