using Praetor.Model.Catalog;
using Praetor.Model.Diagnosis;
using Praetor.Model.Mesh;

namespace Praetor.Mesh.Calls;

/// <summary>
/// Every kind of step of an explanation, with its texts. The web UI translates them by kind
/// (<c>ui/src/mesh/explain</c>).
/// </summary>
internal static class StepKinds
{
    /// <summary>The kind of a step that repeats a finding, and therefore has that finding's texts.</summary>
    public const string Cause = "cause";

    public const string ProtocolRemedy =
        "If the called service speaks HTTP, set Protocol = \"http\" in its service-defaults config entry";

    private const string CallsRemedy = "Read the log of the destination";

    public static readonly CallStep SourceMissing = Critical(
        "source-missing",
        "The source service has no sidecar in the catalog, or the ACL token may not read the sidecar",
        "Register the service with connect.sidecar_service, and start the proxy"
    );
    public static readonly CallStep SourceUndeclared = Critical(
        "source-undeclared",
        "A sidecar of the source service has no upstream for the destination",
        "Add the destination to proxy.upstreams in the source service's registration. If a route or a redirect leads to "
            + "this destination, check the call to the source's own upstream instead"
    );
    public static readonly CallStep SourceDeclared = Passing(
        "source-declared",
        "The source service has the destination as an upstream, or does not need an upstream"
    );
    public static readonly CallStep SourceRouted = Passing(
        "source-routed",
        "The gateway has a listener or a route for the destination"
    );
    public static readonly CallStep SourceUnrouted = Warning(
        "source-unrouted",
        "The gateway has no listener or route for the destination",
        "Add the destination to the gateway's config entry, or to one of its routes"
    );
    public static readonly CallStep RouteFound = Passing("route-found", "The route leads to these targets");
    public static readonly CallStep IntentionAllows = Passing("intention-allows", "An intention allows the call");
    public static readonly CallStep IntentionDefaultAllows = Passing(
        "intention-default-allows",
        "No intention applies, and the default policy allows the call"
    );
    public static readonly CallStep IntentionConditional = Warning(
        "intention-conditional",
        "An intention allows or denies each request by its path, method, headers or JWT",
        "Compare the request with the service-intentions config entry"
    );
    public static readonly CallStep IntentionDenies = Critical(
        "intention-denies",
        "An intention denies the call",
        "Allow the call with an intention that names both services"
    );
    public static readonly CallStep IntentionDefaultDenies = Critical(
        "intention-default-denies",
        "No intention applies, and the default policy denies the call",
        "Allow the call with an intention that names both services"
    );
    public static readonly CallStep InstancesHealthy = Passing("instances-healthy", "Healthy instances are available");
    public static readonly CallStep InstancesMissing = Critical(
        "instances-missing",
        "The service has no instance in the mesh that the ACL token can read",
        "Register the service with connect.sidecar_service, and start the proxy"
    );
    public static readonly CallStep InstancesSubsetEmpty = Critical(
        "instances-subset-empty",
        "No instance matches the filter of the subset",
        "Correct the filter in the service-resolver, or the tags and metadata of the sidecars"
    );
    public static readonly CallStep InstancesUnhealthy = Critical(
        "instances-unhealthy",
        "No instance is healthy",
        "Fix the problem that the failing check reports"
    );
    public static readonly CallStep CertificateValid = Passing(
        "certificate-valid",
        "The sidecars have valid certificates"
    );
    public static readonly CallStep CertificateExpired = Critical(
        "certificate-expired",
        "The certificate of a sidecar has expired",
        "Look in the log of the sidecar's agent for the reason why the certificate was not renewed"
    );
    public static readonly CallStep ProxyCurrent = Passing(
        "proxy-current",
        "The proxies have their current configuration"
    );
    public static readonly CallStep ProxyRejecting = Critical(
        "proxy-rejecting",
        "A proxy rejects its configuration",
        "Remove the rejected setting from the config entry or the registration"
    );
    public static readonly CallStep ProxyNoListener = Critical(
        FindingKinds.ProxyNoListener,
        "A sidecar cannot open a port",
        "Stop the program that uses the port, or give the sidecar another port. The sidecar keeps trying"
    );
    public static readonly CallStep ProxyDisconnected = Warning(
        FindingKinds.ProxyDisconnected,
        "A proxy has no xDS stream to its agent",
        "Check that the proxy is running and can reach the agent's gRPC port, and that its ACL token exists. The "
            + "proxy's log has the cause"
    );
    public static readonly CallStep ProxyBehind = Warning(
        "proxy-behind",
        "A proxy is waiting for its current configuration",
        "If the proxy keeps waiting, read the log of its agent"
    );
    public static readonly CallStep ProxyUnreported = Warning(
        "proxy-unreported",
        "The state of a proxy is not known",
        "Use an ACL token with agent:read, and check that the agent and the servers run Praetor. "
            + "After a leader election, wait 30 seconds"
    );
    public static readonly CallStep GatewayDown = Critical(
        FindingKinds.GatewayDown,
        "The gateway has stopped, or cannot connect to its agent",
        "Start the gateway. If it is running, its log has the cause. If you have retired it, deregister it"
    );
    public static readonly CallStep GatewayNoListener = Critical(
        FindingKinds.GatewayNoListener,
        "The gateway has no listener, or cannot open a port",
        "Check that the gateway's config entry has a listener with a route or a service, that its certificates "
            + "exist, and that the port is free. The ACL token of an API gateway needs the templated "
            + "policy builtin/api-gateway"
    );
    public static readonly CallStep GatewayCertificate = Critical(
        FindingKinds.GatewayCertificate,
        "A certificate of the gateway must be replaced",
        "Run `praetor gateway update` on the gateway's host, or replace the certificate in its file or config entry. The gateway needs no restart"
    );
    public static readonly CallStep CallsPass = Passing("calls-pass", "The observed calls succeed");
    public static readonly CallStep ConnectionsPass = CallsPass with { Remedy = ProtocolRemedy };
    public static readonly CallStep CallsUnknown = new()
    {
        Status = CallStep.Unknown,
        Kind = FindingKinds.CallsUnknown,
        Text = "No recent calls were observed",
        Remedy = "To find out whether calls work, send some. Only built-in proxies report their calls",
    };
    public static readonly CallStep CallsUnconfirmed = CallsUnknown with
    {
        Text = "The connections reach the next proxy, but no proxy of the destination has reported them",
        Remedy = "Check the calls in the source's application. Only built-in proxies in this datacenter report calls",
    };
    public static readonly CallStep CallsFail = Critical(
        FindingKinds.CallsFail,
        "Most of the observed calls fail",
        CallsRemedy
    );
    public static readonly CallStep CallsDegraded = Warning(
        FindingKinds.CallsDegraded,
        "Some of the observed calls fail",
        CallsRemedy
    );
    public static readonly CallStep CallsFailedLast = Warning(
        FindingKinds.CallsFailedLast,
        "The last observed calls failed",
        CallsRemedy
    );
    public static readonly CallStep CallsDenied = Critical(
        FindingKinds.CallsDenied,
        "The destination denies most of the observed calls",
        "Allow the calls with an intention, or stop the source service from sending them"
    );
    public static readonly CallStep CallsPartlyDenied = Warning(
        FindingKinds.CallsDenied,
        "The destination denies some of the observed calls",
        "Compare the denied requests in the log of the destination's sidecar with the permissions of the intention"
    );
    public static readonly CallStep CallsSlow = Warning(
        FindingKinds.CallsSlow,
        "Some of the observed calls are slow",
        "Read the log of the destination. If it is slow by design, set RequestTimeout in its service-resolver to more "
            + "than 15s"
    );
    public static readonly CallStep Unexamined = Warning("unexamined", "A part of the call could not be examined", "");

    public static CallStep About(this CallStep kind, string service, string detail = "") =>
        kind with
        {
            Service = service,
            Detail = detail,
        };

    private static CallStep Passing(string kind, string text) =>
        new()
        {
            Status = HealthStatus.Passing,
            Kind = kind,
            Text = text,
        };

    private static CallStep Warning(string kind, string text, string remedy) =>
        Passing(kind, text) with
        {
            Status = HealthStatus.Warning,
            Remedy = remedy,
        };

    private static CallStep Critical(string kind, string text, string remedy) =>
        Passing(kind, text) with
        {
            Status = HealthStatus.Critical,
            Remedy = remedy,
        };
}
