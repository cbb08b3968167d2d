namespace Praetor.Grpc.Messages;

/// <summary>
/// The protobuf messages of Consul 1.16's package <c>hashicorp.consul.internal.configentry</c>, in enough detail to
/// encode them.
/// </summary>
/// <remarks>
/// The field names match those of stored entries, so <see cref="EntryMessage"/> can convert with this table. Generated
/// classes and their conversions would add two thousand lines, and enlarge every agent.
/// </remarks>
internal static class EntrySchema
{
    // Each line has a message name and its fields, ordered by field number. A scalar field is only a name. Other fields
    // are name:type, and a list has the type of its elements. A type is a message name, {values} for a map, [message]
    // for a message that only wraps a list, or = followed by an enum's values in order. "-" is an unused field number.
    // "+" is an EnterpriseMeta, which is always present and empty.
    private const string Table = """
        APIGateway Meta:{} Listeners:APIGatewayListener Status:Status Hash
        APIGatewayListener Name Hostname Port Protocol:=http,tcp TLS:APIGatewayTLSConfiguration
        APIGatewayTLSConfiguration Certificates:ResourceReference MinVersion MaxVersion CipherSuites
        BoundAPIGateway Meta:{} Listeners:BoundAPIGatewayListener Services:{[ResourceReference]} Hash
        BoundAPIGatewayListener Name Certificates:ResourceReference Routes:ResourceReference
        Condition Type Status Reason Message Resource:ResourceReference LastTransitionTime:Timestamp
        CookieConfig Session TTL:Duration Path
        DestinationConfig Addresses Port
        ExposeConfig Checks Paths:ExposePath
        ExposePath ListenerPort Path LocalPathPort Protocol ParsedFromCheck
        GatewayServiceTLSConfig SDS:GatewayTLSSDSConfig
        GatewayTLSConfig Enabled SDS:GatewayTLSSDSConfig TLSMinVersion TLSMaxVersion CipherSuites
        GatewayTLSSDSConfig ClusterName CertResource
        HTTPFilters Headers:HTTPHeaderFilter URLRewrite:URLRewrite
        HTTPHeaderFilter Add:{} Remove Set:{}
        HTTPHeaderMatch Match:=exact,prefix,present,regex,suffix Name Value
        HTTPHeaderModifiers Add:{} Set:{} Remove
        HTTPMatch Headers:HTTPHeaderMatch Method:=,CONNECT,DELETE,GET,HEAD,OPTIONS,PATCH,POST,PUT,TRACE Path:HTTPPathMatch Query:HTTPQueryMatch
        HTTPPathMatch Match:=exact,prefix,,regex Value
        HTTPQueryMatch Match:=exact,present,,regex Name Value
        HTTPRoute Meta:{} Parents:ResourceReference Rules:HTTPRouteRule Hostnames Status:Status Hash
        HTTPRouteRule Filters:HTTPFilters Matches:HTTPMatch Services:HTTPService
        HTTPService Name Weight Filters:HTTPFilters +
        HashPolicy Field FieldValue CookieConfig:CookieConfig SourceIP Terminal
        IngressGateway TLS:GatewayTLSConfig Listeners:IngressListener Meta:{} Defaults:IngressServiceConfig Hash
        IngressListener Port Protocol Services:IngressService TLS:GatewayTLSConfig
        IngressService Name Hosts TLS:GatewayServiceTLSConfig RequestHeaders:HTTPHeaderModifiers ResponseHeaders:HTTPHeaderModifiers Meta:{} + MaxConnections MaxPendingRequests MaxConcurrentRequests PassiveHealthCheck:PassiveHealthCheck
        IngressServiceConfig MaxConnections MaxPendingRequests MaxConcurrentRequests PassiveHealthCheck:PassiveHealthCheck
        InlineCertificate Meta:{} Certificate PrivateKey Hash
        IntentionHTTPHeaderPermission Name Present Exact Prefix Suffix Regex Invert
        IntentionHTTPPermission PathExact PathPrefix PathRegex Header:IntentionHTTPHeaderPermission Methods
        IntentionJWTClaimVerification Path Value
        IntentionJWTProvider Name VerifyClaims:IntentionJWTClaimVerification
        IntentionJWTRequirement Providers:IntentionJWTProvider
        IntentionPermission Action:=deny,allow HTTP:IntentionHTTPPermission JWT:IntentionJWTRequirement
        JSONWebKeySet Local:LocalJWKS Remote:RemoteJWKS
        JWKSCluster DiscoveryType TLSCertificates:JWKSTLSCertificate ConnectTimeout:Duration
        JWKSRetryPolicy NumRetries RetryPolicyBackOff:RetryPolicyBackOff
        JWKSTLSCertProviderInstance InstanceName CertificateName
        JWKSTLSCertTrustedCA Filename EnvironmentVariable InlineString InlineBytes
        JWKSTLSCertificate CaCertificateProviderInstance:JWKSTLSCertProviderInstance TrustedCA:JWKSTLSCertTrustedCA
        JWTCacheConfig Size
        JWTForwardingConfig HeaderName PadForwardPayloadHeader
        JWTLocation Header:JWTLocationHeader QueryParam:JWTLocationQueryParam Cookie:JWTLocationCookie
        JWTLocationCookie Name
        JWTLocationHeader Name ValuePrefix Forward
        JWTLocationQueryParam Name
        JWTProvider JSONWebKeySet:JSONWebKeySet Issuer Audiences Locations:JWTLocation Forwarding:JWTForwardingConfig CacheConfig:JWTCacheConfig Meta:{} ClockSkewSeconds Hash
        LeastRequestConfig ChoiceCount
        LoadBalancer Policy RingHashConfig:RingHashConfig LeastRequestConfig:LeastRequestConfig HashPolicies:HashPolicy
        LocalJWKS JWKS Filename
        MeshConfig TransparentProxy:TransparentProxyMeshConfig TLS:MeshTLSConfig HTTP:MeshHTTPConfig Meta:{} Peering:PeeringMeshConfig AllowEnablingPermissiveMutualTLS Hash
        MeshDirectionalTLSConfig TLSMinVersion TLSMaxVersion CipherSuites
        MeshGatewayConfig Mode:=,none,local,remote
        MeshHTTPConfig SanitizeXForwardedClientCert
        MeshTLSConfig Incoming:MeshDirectionalTLSConfig Outgoing:MeshDirectionalTLSConfig
        PassiveHealthCheck Interval:Duration MaxFailures EnforcingConsecutive5xx MaxEjectionPercent BaseEjectionTime:Duration
        PeeringMeshConfig PeerThroughMeshGateways
        RemoteJWKS URI RequestTimeoutMs CacheDuration:Duration FetchAsynchronously RetryPolicy:JWKSRetryPolicy JWKSCluster:JWKSCluster
        ResourceReference Kind Name SectionName +
        RetryPolicyBackOff BaseInterval:Duration MaxInterval:Duration
        RingHashConfig MinimumRingSize MaximumRingSize
        SamenessGroup Name DefaultForFailover IncludeLocal Members:SamenessGroupMember Meta:{} + Hash
        SamenessGroupMember Partition Peer
        ServiceDefaults Protocol Mode:=,transparent,direct TransparentProxy:TransparentProxyConfig MeshGateway:MeshGatewayConfig Expose:ExposeConfig ExternalSNI UpstreamConfig:UpstreamConfiguration Destination:DestinationConfig MaxInboundConnections LocalConnectTimeoutMs LocalRequestTimeoutMs BalanceInboundConnections Meta:{} EnvoyExtensions:EnvoyExtension MutualTLSMode:=,strict,permissive - Hash
        ServiceIntentions Sources:SourceIntention Meta:{} JWT:IntentionJWTRequirement Hash
        ServiceResolver DefaultSubset Subsets:{ServiceResolverSubset} Redirect:ServiceResolverRedirect Failover:{ServiceResolverFailover} ConnectTimeout:Duration LoadBalancer:LoadBalancer Meta:{} RequestTimeout:Duration PrioritizeByLocality:ServiceResolverPrioritizeByLocality Hash
        ServiceResolverFailover Service ServiceSubset Namespace Datacenters Targets:ServiceResolverFailoverTarget Policy:ServiceResolverFailoverPolicy SamenessGroup
        ServiceResolverFailoverPolicy Mode Regions
        ServiceResolverFailoverTarget Service ServiceSubset Partition Namespace Datacenter Peer
        ServiceResolverPrioritizeByLocality Mode
        ServiceResolverRedirect Service ServiceSubset Namespace Partition Datacenter Peer SamenessGroup
        ServiceResolverSubset Filter OnlyPassing
        SourceIntention Name Action:=deny,allow Permissions:IntentionPermission Precedence LegacyID Type:=consul Description LegacyMeta:{} LegacyCreateTime:Timestamp LegacyUpdateTime:Timestamp + Peer SamenessGroup
        Status Conditions:Condition
        TCPRoute Meta:{} Parents:ResourceReference Services:TCPService Status:Status Hash
        TCPService Name +
        TransparentProxyConfig OutboundListenerPort DialedDirectly
        TransparentProxyMeshConfig MeshDestinationsOnly
        URLRewrite Path
        UpstreamConfig Name + EnvoyListenerJSON EnvoyClusterJSON Protocol ConnectTimeoutMs Limits:UpstreamLimits PassiveHealthCheck:PassiveHealthCheck MeshGateway:MeshGatewayConfig BalanceOutboundConnections Peer
        UpstreamConfiguration Overrides:UpstreamConfig Defaults:UpstreamConfig
        UpstreamLimits MaxConnections MaxPendingRequests MaxConcurrentRequests
        EnvoyExtension Name Required Arguments:Struct ConsulVersion EnvoyVersion
        """;

    /// <summary>The fields of each message, by its name. The number of a field is its position from 1.</summary>
    public static IReadOnlyDictionary<string, (string Name, string Type)[]> Messages { get; } =
        Table
            .Split('\n', StringSplitOptions.TrimEntries)
            .Select(static line => line.Split(' '))
            .ToDictionary(
                static words => words[0],
                static words => Array.ConvertAll(words[1..], ParseField),
                StringComparer.Ordinal
            );

    private static (string Name, string Type) ParseField(string word) =>
        word.Split(':') is [var name, var type] ? (name, type) : (word, "");
}
