using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Praetor.Certificates.Connections;
using Praetor.Certificates.Trust;

namespace Praetor.Platform.AutoJoin;

/// <summary>The API server of a Kubernetes cluster, and what opens it.</summary>
/// <param name="Server">Its address.</param>
/// <param name="Tls">The authorities whose certificate it must have, and our own certificate.</param>
/// <param name="Token">A bearer token; empty for none.</param>
internal sealed record KubernetesAccess(Uri Server, TlsClient Tls, string Token)
{
    // https://kubernetes.io/docs/tasks/run-application/access-api-from-pod/
    private const string AccountFolder = "/var/run/secrets/kubernetes.io/serviceaccount";

    /// <summary>Reads the file that <c>kubeconfig</c> or the environment names, or else the account of the pod in which the agent runs.</summary>
    /// <exception cref="AutoJoinException">There is neither, or a file cannot be used.</exception>
    internal static KubernetesAccess Find(JoinQuery query, Func<string, string?> environment)
    {
        var file = query.Value("kubeconfig") is { Length: > 0 } given ? given : environment("KUBECONFIG") ?? "";
        try
        {
            return file.Length > 0 ? OfFile(file) : OfPod(environment);
        }
        catch (JsonException notJson)
        {
            throw new AutoJoinException(
                $"discover-k8s: {file} must be JSON, as written by kubectl config view --raw --flatten -o json",
                notJson
            );
        }
        catch (Exception failure)
            when (failure is UnauthorizedAccessException or CryptographicException or FormatException
                || failure is IOException and not AutoJoinException
            )
        {
            throw new AutoJoinException($"discover-k8s: {failure.Message}", failure);
        }
    }

    private static KubernetesAccess OfPod(Func<string, string?> environment)
    {
        var host = environment("KUBERNETES_SERVICE_HOST");
        var port = environment("KUBERNETES_SERVICE_PORT");
        if (string.IsNullOrEmpty(host) || string.IsNullOrEmpty(port))
        {
            throw new AutoJoinException("discover-k8s: no kubeconfig is given, and the agent does not run in a pod");
        }

        var tls = new TlsClient { Trust = TrustOf(File.ReadAllText(AccountFolder + "/ca.crt")) };
        var server = new UriBuilder(
            Uri.UriSchemeHttps,
            host,
            int.Parse(port, System.Globalization.CultureInfo.InvariantCulture)
        ).Uri;
        return new KubernetesAccess(server, tls, File.ReadAllText(AccountFolder + "/token").Trim());
    }

    private static KubernetesAccess OfFile(string file)
    {
        using var document = JsonDocument.Parse(File.ReadAllBytes(file));
        var root = document.RootElement;
        var context = Named(root, "contexts", root.TextAt("current-context")).At("context");
        var cluster = Named(root, "clusters", context.TextAt("cluster")).At("cluster");
        var user = Named(root, "users", context.TextAt("user")).At("user");
        if (!Uri.TryCreate(cluster.TextAt("server"), UriKind.Absolute, out var server))
        {
            throw new AutoJoinException($"discover-k8s: {file} names no server for its current context");
        }

        var authority = Decode(cluster, "certificate-authority-data");
        var certificate = Decode(user, "client-certificate-data");
        var tls = new TlsClient
        {
            Trust = authority.Length > 0 ? TrustOf(authority) : CertificateTrust.Machine,
            Certificate =
                certificate.Length > 0 ? OwnCertificate.FromPem(certificate, Decode(user, "client-key-data")) : null,
        };
        return new KubernetesAccess(server, tls, user.TextAt("token"));
    }

    private static CertificateTrust TrustOf(string pem) =>
        CertificateTrust.FromPem(pem)
        ?? throw new CryptographicException("the cluster's CA has no certificate in PEM form");

    private static JsonElement Named(JsonElement root, string list, string name) =>
        root.ItemsAt(list).FirstOrDefault(it => it.TextAt("name") == name);

    private static string Decode(JsonElement element, string name) =>
        Encoding.ASCII.GetString(Convert.FromBase64String(element.TextAt(name)));
}
