namespace Praetor.Model.Extensions;

/// <summary>
/// The fields of Envoy's resources with which the path of a patch may begin. A service's own token can write patches,
/// so these are the fields that tune a resource. The others say where traffic goes, how it is secured or what filters
/// it, or can name a file, a server or code.
/// </summary>
public static class PatchableFields
{
    /// <summary>Envoy's names of the fields, by the <c>ResourceType</c> of a patch.</summary>
    public static IReadOnlyDictionary<string, string[]> ByType { get; } =
        new Dictionary<string, string[]>(StringComparer.Ordinal)
        {
            ["cluster"] = Words(
                """
                alt_stat_name circuit_breakers cleanup_interval close_connections_on_host_health_failure common_http_protocol_options
                common_lb_config connect_timeout connection_pool_per_downstream_connection dns_failure_refresh_rate dns_lookup_family
                dns_refresh_rate http2_protocol_options http_protocol_options ignore_health_on_host_removal lb_policy
                least_request_lb_config maglev_lb_config max_requests_per_connection outlier_detection per_connection_buffer_limit_bytes
                preconnect_policy protocol_selection respect_dns_ttl ring_hash_lb_config round_robin_lb_config track_cluster_stats
                track_timeout_budgets upstream_connection_options use_tcp_for_dns_lookups wait_for_warm_on_init
                """
            ),
            ["cluster-load-assignment"] = ["policy"],
            ["listener"] = Words(
                """
                connection_balance_config continue_on_listener_filters_timeout drain_type enable_mptcp enable_reuse_port freebind
                ignore_global_conn_limit listener_filters_timeout max_connections_to_accept_per_socket_event
                per_connection_buffer_limit_bytes reuse_port stat_prefix tcp_backlog_size tcp_fast_open_queue_length
                """
            ),
            ["route"] = Words(
                """
                ignore_path_parameters_in_path_matching ignore_port_in_host_matching internal_only_headers
                max_direct_response_body_size_bytes most_specific_header_mutations_wins request_headers_to_remove
                response_headers_to_remove validate_clusters
                """
            ),
        };

    private static string[] Words(string text) => text.Split([' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries);
}
