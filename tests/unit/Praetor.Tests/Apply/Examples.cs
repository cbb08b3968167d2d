using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json.Nodes;

namespace Praetor.Tests.Apply;

/// <summary>Files of every type, as people write them.</summary>
internal static class Examples
{
    public static readonly string[] Everything =
    [
        "config/",
        "policies/",
        "roles/",
        "auth-methods/",
        "queries/",
        "kv/",
        "external/",
        "settings/",
    ];

    public static readonly (string Certificate, string Key) Tls = CreateCertificate();

    /// <summary>An unsigned token whose signature is the marker of secrets.</summary>
    public static string Jwt => $"eyJhbGciOiJSUzI1NiJ9.eyJzdWIiOiJ4In0.{Checkout.Secret}AA";

    public static string AuthMethod =>
        $$"""
            {"Type": "kubernetes", "MaxTokenTTL": "90m", "Description": "first",
             "Config": {"Host": "https://127.0.0.1:1", "CACert": {{Quote(
                Tls.Certificate
            )}}, "ServiceAccountJWT": "{{Jwt}}"},
             "BindingRules": [{"BindType": "service", "BindName": "web"}, {"BindType": "role", "BindName": "ops"}]}
            """;

    public static string Quote(string text) => JsonValue.Create(text).ToJsonString();

    public static string Entry(string kind, string name, string fields = "") =>
        $"Kind = \"{kind}\"\nName = \"{name}\"\n{fields}\n";

    public static string Defaults(string name, string protocol) =>
        Entry("service-defaults", name, $"Protocol = \"{protocol}\"");

    public static string Resolver(string name, params string[] subsets) =>
        Entry(
            "service-resolver",
            name,
            $"Subsets {{\n{string.Concat(subsets.Select(static it => $"{it} {{ Filter = \"Service.Meta.v == {it}\" }}\n"))}}}"
        );

    public static string Splitter(string name, string first, string second) =>
        Entry(
            "service-splitter",
            name,
            $$"""Splits = [{ Weight = 33.333, ServiceSubset = "{{first}}" }, { Weight = 66.667, ServiceSubset = "{{second}}" }]"""
        );

    public static string Router(string name, string target) =>
        Entry(
            "service-router",
            name,
            $$"""Routes = [{ Match { HTTP { PathPrefix = "/a" } }, Destination { Service = "{{target}}", RequestTimeout = "90s" } }]"""
        );

    public static string External(string id, int port, string checks) =>
        $$"""{"Node": "db", "Address": "127.0.0.1", "NodeMeta": {"external-node": "true"}, "Service": {"ID": "{{id}}", "Service": "db", "Port": {{port}}}, "Checks": [{{checks}}]}""";

    /// <summary>Adds one or two objects of each type. No check has an address, so the server probes nothing.</summary>
    public static Checkout WithEachType(this Checkout checkout) =>
        checkout
            .With("policies/read.hcl", "node_prefix \"\" { policy = \"read\" }\n")
            .With(
                "policies/team/a.json",
                """{"Description": "a", "Datacenters": ["dc1"], "Rules": "operator = \"read\"\r\n"}"""
            )
            .With(
                "roles/ops.json",
                """{"Policies": [{"Name": "team/a"}, {"Name": "READ"}, {"Name": "read"}], "ServiceIdentities": [{"ServiceName": "b"}, {"ServiceName": "a"}, {"ServiceName": "b"}], "TemplatedPolicies": [{"TemplateName": "builtin/dns"}], "NodeIdentities": []}"""
            )
            .With("auth-methods/k8s.json", AuthMethod)
            .With(
                "queries/near.json",
                $$$"""{"Token": "{{{Checkout.Secret}}}-query", "Service": {"Service": "web", "Tags": [], "Failover": {"NearestN": 2} } }"""
            )
            .With("settings/journal.json", """{"Keep": ["shop/"], "Except": []}""")
            .With("settings/backups.json", "{}")
            .With("settings/external-checks.json", """{"Networks": []}""")
            .With("kv/shop/color", "blue\r\n")
            .With("kv.json", """[{"key": "shop", "flags": 7, "value": "/wA="}, {"key": "a//b", "value": ""}]""")
            .With(
                "external/db/db-1.json",
                External("db-1", 5432, """{"Name": "up", "ServiceID": "db-1", "Status": "passing"}""")
            )
            .With("config/a.hcl", Router("web", "api"))
            .With("config/b.hcl", Defaults("web", "HTTP"))
            .With("config/c.hcl", Defaults("api", "http"));

    public static Checkout WithEachKind(this Checkout checkout) =>
        checkout
            .With("config/k1.hcl", Resolver("api", "v1", "v2"))
            .With("config/k2.hcl", Splitter("api", "v1", "v2"))
            .With(
                "config/k3.hcl",
                Entry("proxy-defaults", "global", "Config { protocol = \"http\", local_connect_timeout_ms = 1000 }")
            )
            .With("config/k4.hcl", "Kind = \"mesh\"\nTransparentProxy { MeshDestinationsOnly = true }")
            .With(
                "config/k5.hcl",
                Entry(
                    "service-intentions",
                    "*",
                    """Sources = [{ Name = "*", Action = "deny" }, { Name = "ops", Action = "allow" }]"""
                )
            )
            .With(
                "config/k6.hcl",
                Entry(
                    "ingress-gateway",
                    "in",
                    """Listeners = [{ Port = 80, Protocol = "HTTP", Services = [{ Name = "web" }] }]"""
                )
            )
            .With("config/k7.hcl", Entry("terminating-gateway", "out", """Services = [{ Name = "db" }]"""))
            .With(
                "config/k8.hcl",
                Entry(
                    "exported-services",
                    "default",
                    """Services = [{ Name = "db", Consumers = [{ Peer = "east" }] }]"""
                )
            )
            .With(
                "config/k9.hcl",
                Entry("sameness-group", "group", """Members = [{ Partition = "default" }, { Peer = "east" }]""")
            )
            .With(
                "config/k10.hcl",
                Entry(
                    "api-gateway",
                    "edge",
                    """Listeners = [{ Name = "l", Port = 81, Protocol = "http" }, { Name = "t", Port = 82, Protocol = "tcp" }]"""
                )
            )
            .With(
                "config/k11.hcl",
                Entry(
                    "http-route",
                    "r",
                    "Parents = [{ Name = \"edge\" }]\nRules = [{ Services = [{ Name = \"web\" }] }]"
                )
            )
            .With(
                "config/k12.hcl",
                Entry("tcp-route", "t", "Parents = [{ Name = \"edge\" }]\nServices = [{ Name = \"db\" }]")
            )
            .With(
                "config/k13.hcl",
                Entry("file-system-certificate", "f", "Certificate = \"/c.pem\"\nPrivateKey = \"/k.pem\"")
            )
            .With(
                "config/k14.hcl",
                Entry("jwt-provider", "idp", "JSONWebKeySet { Local { Filename = \"/jwks.json\" } }")
            )
            .With(
                "config/k15.json",
                $$"""{"Kind": "inline-certificate", "Name": "c", "Certificate": {{Quote(Tls.Certificate)}}, "PrivateKey": {{Quote(Tls.Key)}}}"""
            );

    private static (string, string) CreateCertificate()
    {
        using var key = RSA.Create(2048);
        var request = new CertificateRequest(
            "CN=shop.example",
            key,
            HashAlgorithmName.SHA256,
            RSASignaturePadding.Pkcs1
        );
        using var certificate = request.CreateSelfSigned(
            DateTimeOffset.UnixEpoch,
            DateTimeOffset.UnixEpoch.AddYears(200)
        );
        return (certificate.ExportCertificatePem(), key.ExportPkcs8PrivateKeyPem());
    }
}
