-- What failed most often, by cause.
-- `source` is a bundle that has the example.
SELECT cause,
       arg_min(rule, (time, cluster, title)) AS rule,
       arg_min({'id': symptom}, (time, cluster, title)).id AS symptom,
       count(DISTINCT cluster) AS clusters,
       count(*) AS times,
       array_to_string(list_slice(list_sort(list(DISTINCT cluster)), 1, 5), ', ') AS such_as,
       min(time) AS first,
       max(time) AS last,
       arg_min(title, (time, cluster, title)) AS example,
       arg_min(source, (time, cluster, title)) AS source
FROM counted_errors
GROUP BY cause
ORDER BY clusters DESC, times DESC, cause
