using System.Net;
using System.Text.Json.Nodes;
using Envoy.Service.Discovery.V3;
using Google.Protobuf.WellKnownTypes;
using Praetor.Proxy.Resources;

namespace Praetor.Proxy.Tests.Loopback;

/// <summary>
/// The Envoy resources for a <see cref="TestProxy"/>: one listener of a recording of Consul, and all clusters,
/// endpoints and routes of that recording. The certificates come from <see cref="TestCertificates"/>.
/// </summary>
internal sealed class ProxyConfig
{
    private readonly List<(string Name, JsonObject Value)> _resources = [];

    /// <param name="recording">The name of a file in the directory of the xDS recordings.</param>
    /// <param name="listener">The beginning of the listener's name.</param>
    public ProxyConfig(string recording, string listener = "public_listener")
    {
        var text = File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "recordings", recording + ".json"));
        foreach (var response in JsonNode.Parse(text)?["responses"]?.AsArray() ?? [])
        {
            var type = $"{response?["typeUrl"]}";
            foreach (var resource in response?["resources"]?.AsArray() ?? [])
            {
                var name = $"{resource?["name"]}";
                var isWanted = type != TypeUrls.Listeners || name.StartsWith(listener, StringComparison.Ordinal);
                if (isWanted && resource?["value"] is JsonObject value)
                {
                    value["@type"] = type;
                    _resources.Add((name, value));
                }
            }
        }

        ReplaceCertificates();
    }

    /// <summary>The address of the authorization service in the recordings of <c>builtin/ext-authz</c>.</summary>
    public IPEndPoint? Authorizer { get; init; }

    /// <summary>Takes the place of the <see cref="TestApplication"/> if it is not null.</summary>
    public IPEndPoint? Upstream { get; init; }

    /// <summary>A sidecar for a TCP service, with default allow and no intentions.</summary>
    public static ProxyConfig TcpSidecar() => new("sidecar-no-upstreams");

    /// <summary>A sidecar for an HTTP service, with default allow and no intentions.</summary>
    public static ProxyConfig HttpSidecar() => new("public-listener-http");

    /// <summary>Sets fields in each message that has the given type or is the value of the given field.</summary>
    /// <param name="message">For example, <c>HttpConnectionManager</c> or <c>validationContext</c>.</param>
    /// <param name="fields">The members of a JSON object, with <c>'</c> for a quote. A null removes the field.</param>
    public ProxyConfig With(string message, string fields)
    {
        var targets = Find(message);
        if (targets.Count == 0)
        {
            throw new ArgumentException($"The recording has no {message}.", nameof(message));
        }

        foreach (var (name, value) in JsonNode.Parse($"{{{fields}}}".Replace('\'', '"'))?.AsObject() ?? [])
        {
            targets.ForEach(target => target.Remove(name));
            if (value is not null)
            {
                targets.ForEach(target => target.Add(name, value.DeepClone()));
            }
        }

        return this;
    }

    /// <summary>Adds the first filter chain of another listener to this listener.</summary>
    public ProxyConfig WithFirstChainFrom(ProxyConfig other)
    {
        Find("Listener").Single()["filterChains"]?.AsArray().Add(other.Find("filterChains")[0].DeepClone());
        return this;
    }

    /// <summary>The resources of one type, in which the listener or every endpoint has the given address.</summary>
    public List<Resource> BuildResources(string type, IPEndPoint address)
    {
        List<Resource> resources = [];
        foreach (var (name, value) in _resources.Where(it => $"{it.Value["@type"]}" == type))
        {
            var own = name == "local_ext_authz" ? Authorizer ?? address : address;
            foreach (var socket in Find(value, "socketAddress"))
            {
                socket["address"] = $"{own.Address}";
                socket["portValue"] = own.Port;
            }

            resources.Add(new Resource { Name = name, Resource_ = TestTables.Json.Parse<Any>(value.ToJsonString()) });
        }

        return resources;
    }

    private void ReplaceCertificates()
    {
        var (chain, key) = TestCertificates.PemsFor(TestCertificates.FormatSpiffeId("web"), Leaf.Valid);
        Find("certificateChain").ForEach(it => it["inlineString"] = chain);
        Find("privateKey").ForEach(it => it["inlineString"] = key);
        Find("trustedCa").ForEach(it => it["inlineString"] = TestCertificates.GetRootPem(TestCertificates.Domain));
        foreach (var domain in Find("trustDomains"))
        {
            var pem = TestCertificates.GetRootPem($"{domain["name"]}");
            domain["trustBundle"] = new JsonObject { ["inlineString"] = pem };
        }
    }

    private List<JsonObject> Find(string message) => [.. _resources.SelectMany(it => Find(it.Value, message))];

    /// <param name="field">The name of the field that contains the node.</param>
    private static List<JsonObject> Find(JsonNode? node, string message, string field = "") =>
        node switch
        {
            JsonObject found when field == message || $"{found["@type"]}".Split('.')[^1] == message => [found],
            JsonObject members => [.. members.SelectMany(it => Find(it.Value, message, it.Key))],
            JsonArray items => [.. items.SelectMany(it => Find(it, message, field))],
            _ => [],
        };
}
