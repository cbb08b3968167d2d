using System.Globalization;
using System.Text.Json;
using Praetor.Certificates.Connections;

namespace Praetor.Platform.AutoJoin;

/// <summary>
/// Running pods: <c>provider=k8s label_selector="app=consul,component=server"</c>. Their annotation
/// <c>consul.hashicorp.com/auto-join-port</c> may name a port of a container, by name or number; with
/// <c>host_network=true</c> the address and port of the host are joined.
/// </summary>
/// <param name="environment">Tells where the API server is.</param>
/// <param name="connect">Makes a client that trusts this server.</param>
internal sealed class KubernetesPods(Func<string, string?> environment, Func<TlsClient, HttpMessageInvoker> connect)
    : IJoinProvider
{
    private const string PortAnnotation = "consul.hashicorp.com/auto-join-port";

    public async Task<IReadOnlyList<string>> FindAsync(JoinQuery query, CancellationToken cancellationToken)
    {
        var usesHost = query.Flag("host_network");
        var access = KubernetesAccess.Find(query, environment);
        using var network = connect(access.Tls);
        var space = query.Value("namespace") is { Length: > 0 } given ? given : "default";
        var selectors =
            $"labelSelector={Escape(query, "label_selector")}&fieldSelector={Escape(query, "field_selector")}";
        using var request = new HttpRequestMessage(
            HttpMethod.Get,
            new Uri($"{access.Server.OriginalString.TrimEnd('/')}/api/v1/namespaces/{space}/pods?{selectors}")
        );
        if (access.Token.Length > 0)
        {
            request.Headers.Authorization = new("Bearer", access.Token);
        }

        var response = await new CloudApi(network).JsonAsync(request, cancellationToken);
        return
        [
            .. response
                .ItemsAt("items")
                .Where(static pod => pod.TextAt("status", "phase") == "Running")
                .Select(pod => ReadAddress(pod, usesHost))
                .Where(static address => address.Length > 0),
        ];
    }

    private static string ReadAddress(JsonElement pod, bool usesHost)
    {
        var address = pod.TextAt("status", usesHost ? "hostIP" : "podIP");
        var port = FindPort(pod, pod.TextAt("metadata", "annotations", PortAnnotation), usesHost);
        return address.Length == 0 || port is null ? address
            : address.Contains(':', StringComparison.Ordinal) ? $"[{address}]:{port}"
            : $"{address}:{port}";
    }

    /// <summary>The port that the annotation names; null for the default port.</summary>
    private static string? FindPort(JsonElement pod, string wanted, bool usesHost)
    {
        if (wanted.Length == 0)
        {
            return null;
        }

        var ports = pod.ItemsAt("spec", "containers").SelectMany(static container => container.ItemsAt("ports"));
        var declared = ports.FirstOrDefault(port =>
            port.TextAt("name") == wanted || Number(port, "containerPort") == wanted
        );
        return Number(declared, usesHost ? "hostPort" : "containerPort")
            ?? (int.TryParse(wanted, CultureInfo.InvariantCulture, out _) ? wanted : null);
    }

    private static string? Number(JsonElement port, string name) =>
        port.At(name) is { ValueKind: JsonValueKind.Number } number ? number.GetRawText() : null;

    private static string Escape(JoinQuery query, string key) => Uri.EscapeDataString(query.Value(key));
}
