namespace Praetor.Proxy.Resources;

/// <summary>
/// The fields of Envoy's messages that the proxy accepts. <see cref="ResourceReader"/> rejects a resource that sets any
/// other field. A field is listed if the proxy implements it, or if it does not affect which traffic passes, such as a
/// name for statistics.
/// </summary>
/// <remarks>
/// Each line has a message name and its fields. The name omits <c>envoy.</c>, <c>config.</c>, <c>extensions.</c> and
/// <c>.v3</c>. A <c>*</c> accepts all fields recursively. A field with the prefix <c>~</c> is ignored with a warning.
/// </remarks>
internal static class SupportedFields
{
    private const string Table = """
        listener.Listener name address filter_chains default_filter_chain listener_filters traffic_direction access_log stat_prefix
            connection_balance_config ~per_connection_buffer_limit_bytes ~socket_options
        listener.Listener.ConnectionBalanceConfig *
        listener.ListenerFilter name typed_config
        listener.FilterChain name filter_chain_match filters transport_socket
        listener.FilterChainMatch destination_port prefix_ranges server_names transport_protocol source_prefix_ranges
        listener.Filter name typed_config
        filters.listener.http_inspector.HttpInspector
        filters.listener.original_dst.OriginalDst
        filters.listener.tls_inspector.TlsInspector
        filters.network.connection_limit.ConnectionLimit stat_prefix max_connections
        filters.network.ext_authz.ExtAuthz stat_prefix grpc_service transport_api_version include_peer_certificate
            ~failure_mode_allow ~bootstrap_metadata_labels_key
        filters.network.rbac.RBAC rules stat_prefix
        filters.network.sni_cluster.SniCluster
        filters.network.tcp_proxy.TcpProxy stat_prefix cluster idle_timeout access_log
        filters.network.http_connection_manager.HttpConnectionManager stat_prefix route_config rds http_filters tracing access_log
            upgrade_configs http2_protocol_options common_http_protocol_options forward_client_cert_details set_current_client_cert_details
            normalize_path merge_slashes path_with_escaped_slashes_action max_request_headers_kb stream_idle_timeout
        filters.network.http_connection_manager.HttpConnectionManager.Tracing random_sampling ~provider ~custom_tags ~client_sampling
            ~overall_sampling ~verbose ~max_path_tag_length ~spawn_upstream_span
        filters.network.http_connection_manager.HttpConnectionManager.SetCurrentClientCertDetails *
        filters.network.http_connection_manager.HttpConnectionManager.UpgradeConfig upgrade_type
        filters.network.http_connection_manager.Rds config_source route_config_name
        filters.network.http_connection_manager.HttpFilter name typed_config
        filters.http.router.Router suppress_envoy_headers start_child_span
        filters.http.grpc_stats.FilterConfig *
        filters.http.grpc_http1_bridge.Config
        filters.http.header_to_metadata.Config request_rules
        filters.http.header_to_metadata.Config.Rule header on_header_present
        filters.http.header_to_metadata.Config.KeyValuePair *
        filters.http.rbac.RBAC rules
        filters.http.rbac.RBACPerRoute rbac
        filters.http.ext_authz.ExtAuthz stat_prefix grpc_service http_service transport_api_version with_request_body
            clear_route_cache status_on_error metadata_context_namespaces include_peer_certificate ~failure_mode_allow
            ~bootstrap_metadata_labels_key
        filters.http.ext_authz.BufferSettings max_request_bytes allow_partial_message pack_as_bytes
        filters.http.ext_authz.HttpService server_uri path_prefix authorization_request authorization_response
        filters.http.ext_authz.AuthorizationRequest allowed_headers headers_to_add
        filters.http.ext_authz.AuthorizationResponse allowed_upstream_headers allowed_upstream_headers_to_append
            allowed_client_headers allowed_client_headers_on_success ~dynamic_metadata_from_headers
        filters.http.local_ratelimit.LocalRateLimit stat_prefix token_bucket filter_enabled filter_enforced
        filters.http.fault.HTTPFault delay abort response_rate_limit
        filters.http.fault.FaultAbort http_status grpc_status percentage
        filters.common.fault.FaultDelay fixed_delay percentage
        filters.common.fault.FaultRateLimit fixed_limit percentage
        filters.common.fault.FaultRateLimit.FixedLimit limit_kbps
        filters.http.jwt_authn.JwtAuthentication providers rules
        filters.http.jwt_authn.JwtProvider issuer audiences local_jwks remote_jwks forward from_headers from_params from_cookies
            forward_payload_header pad_forward_payload_header payload_in_metadata clock_skew_seconds ~jwt_cache_config
        filters.http.jwt_authn.JwtHeader name value_prefix
        filters.http.jwt_authn.RemoteJwks http_uri cache_duration async_fetch ~retry_policy
        filters.http.jwt_authn.JwksAsyncFetch *
        filters.http.jwt_authn.RequirementRule match requires
        filters.http.jwt_authn.JwtRequirement provider_name requires_any requires_all allow_missing_or_failed
        filters.http.jwt_authn.JwtRequirementOrList requirements
        filters.http.jwt_authn.JwtRequirementAndList requirements
        rbac.RBAC action policies
        rbac.Policy permissions principals
        rbac.Permission any and_rules or_rules not_rule header url_path metadata
        rbac.Permission.Set rules
        rbac.Principal any and_ids or_ids not_id authenticated header metadata
        rbac.Principal.Set ids
        rbac.Principal.Authenticated principal_name
        route.RouteConfiguration name virtual_hosts validate_clusters
        route.VirtualHost name domains routes request_headers_to_add request_headers_to_remove response_headers_to_add
            response_headers_to_remove
        route.Route name match route direct_response typed_per_filter_config request_headers_to_add request_headers_to_remove
            response_headers_to_add response_headers_to_remove
        route.RouteMatch prefix path safe_regex case_sensitive headers query_parameters
        route.HeaderMatcher name exact_match safe_regex_match present_match prefix_match suffix_match contains_match string_match
            invert_match treat_missing_header_as_empty
        route.QueryParameterMatcher name string_match present_match
        route.DirectResponseAction status body
        route.RouteAction cluster weighted_clusters prefix_rewrite regex_rewrite host_rewrite_literal auto_host_rewrite timeout idle_timeout
            retry_policy hash_policy
        route.RouteAction.HashPolicy header cookie connection_properties query_parameter terminal
        route.RouteAction.HashPolicy.Header header_name
        route.RouteAction.HashPolicy.Cookie name ttl path
        route.RouteAction.HashPolicy.ConnectionProperties source_ip
        route.RouteAction.HashPolicy.QueryParameter name
        route.RetryPolicy retry_on num_retries retriable_status_codes
        route.WeightedCluster clusters total_weight
        route.WeightedCluster.ClusterWeight name weight request_headers_to_add request_headers_to_remove response_headers_to_add
            response_headers_to_remove
        cluster.Cluster name alt_stat_name type cluster_type eds_cluster_config connect_timeout lb_policy load_assignment circuit_breakers
            outlier_detection common_lb_config transport_socket typed_extension_protocol_options http2_protocol_options dns_refresh_rate
            dns_lookup_family ring_hash_lb_config least_request_lb_config upstream_connection_options ~max_requests_per_connection
            ~per_connection_buffer_limit_bytes ~respect_dns_ttl
        cluster.Cluster.CustomClusterType name typed_config
        cluster.Cluster.EdsClusterConfig eds_config service_name
        cluster.Cluster.CommonLbConfig healthy_panic_threshold
        cluster.Cluster.RingHashLbConfig minimum_ring_size maximum_ring_size
        cluster.Cluster.LeastRequestLbConfig choice_count
        cluster.UpstreamConnectionOptions tcp_keepalive
        cluster.CircuitBreakers thresholds
        cluster.CircuitBreakers.Thresholds priority max_connections max_pending_requests max_requests max_retries
        cluster.OutlierDetection consecutive_5xx interval base_ejection_time max_ejection_time max_ejection_percent enforcing_consecutive_5xx
        clusters.aggregate.ClusterConfig clusters
        upstreams.http.HttpProtocolOptions explicit_http_config use_downstream_protocol_config
        upstreams.http.HttpProtocolOptions.ExplicitHttpConfig http_protocol_options http2_protocol_options
        upstreams.http.HttpProtocolOptions.UseDownstreamHttpConfig http_protocol_options http2_protocol_options
        endpoint.ClusterLoadAssignment cluster_name endpoints policy
        endpoint.ClusterLoadAssignment.Policy overprovisioning_factor
        endpoint.LocalityLbEndpoints lb_endpoints priority locality
        endpoint.LbEndpoint endpoint health_status load_balancing_weight
        endpoint.Endpoint address hostname
        transport_sockets.tls.DownstreamTlsContext common_tls_context require_client_certificate
        transport_sockets.tls.UpstreamTlsContext common_tls_context sni
        transport_sockets.tls.CommonTlsContext tls_params tls_certificates validation_context alpn_protocols
            tls_certificate_sds_secret_configs
        transport_sockets.tls.SdsSecretConfig name sds_config
        transport_sockets.tls.Secret name tls_certificate
        transport_sockets.tls.TlsParameters tls_minimum_protocol_version tls_maximum_protocol_version cipher_suites
        transport_sockets.tls.TlsCertificate certificate_chain private_key
        transport_sockets.tls.CertificateValidationContext trusted_ca match_subject_alt_names match_typed_subject_alt_names
            custom_validator_config
        transport_sockets.tls.SPIFFECertValidatorConfig trust_domains
        transport_sockets.tls.SPIFFECertValidatorConfig.TrustDomain name trust_bundle
        transport_sockets.tls.SubjectAltNameMatcher san_type matcher
        accesslog.AccessLog name filter typed_config
        accesslog.AccessLogFilter response_flag_filter
        accesslog.ResponseFlagFilter flags
        access_loggers.file.FileAccessLog path log_format
        access_loggers.stream.StdoutAccessLog log_format
        access_loggers.stream.StderrAccessLog log_format
        core.SubstitutionFormatString text_format text_format_source json_format
        core.Address socket_address pipe
        core.SocketAddress address port_value ipv4_compat
        core.Pipe path mode
        core.CidrRange address_prefix prefix_len
        core.ConfigSource ads resource_api_version initial_fetch_timeout
        core.AggregatedConfigSource
        core.DataSource filename inline_bytes inline_string environment_variable
        core.GrpcService envoy_grpc timeout initial_metadata
        core.GrpcService.EnvoyGrpc cluster_name authority
        core.HeaderValue key value
        core.HeaderValueOption header append append_action keep_empty_value
        core.Http1ProtocolOptions
        core.Http2ProtocolOptions ~max_concurrent_streams ~initial_stream_window_size ~initial_connection_window_size
        core.HttpProtocolOptions headers_with_underscores_action ~idle_timeout
        core.HttpUri uri cluster timeout
        core.Locality *
        core.RuntimeFractionalPercent default_value runtime_key
        core.TcpKeepalive *
        core.TransportSocket name typed_config
        core.TypedExtensionConfig name typed_config
        type.FractionalPercent *
        type.HttpStatus code
        type.Percent *
        type.TokenBucket *
        type.matcher.ListStringMatcher patterns
        type.matcher.MetadataMatcher filter path value invert
        type.matcher.MetadataMatcher.PathSegment key
        type.matcher.PathMatcher path
        type.matcher.RegexMatcher *
        type.matcher.RegexMatchAndSubstitute *
        type.matcher.StringMatcher exact prefix suffix contains safe_regex ignore_case
        type.matcher.ValueMatcher string_match present_match
        """;

    private static readonly Dictionary<string, HashSet<string>> ByMessage = Table
        .ReplaceLineEndings("\n")
        .Replace("\n ", " ", StringComparison.Ordinal)
        .Split('\n')
        .Select(static line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        .ToDictionary(static words => words[0], static words => words.Skip(1).ToHashSet());

    /// <summary>The fields that the table lists for a message; null if the message is not listed.</summary>
    public static IReadOnlySet<string>? FindFields(string fullName) =>
        ByMessage.GetValueOrDefault(
            string.Join(
                '.',
                fullName.Split('.').Where(static it => it is not ("envoy" or "config" or "extensions" or "v3"))
            )
        );
}
