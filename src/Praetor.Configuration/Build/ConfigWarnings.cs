using System.Globalization;
using Praetor.Configuration.Keys;
using Praetor.Foundation.Network;
using Praetor.Foundation.Text;

namespace Praetor.Configuration.Build;

/// <summary>Warnings about a valid configuration, with Consul's texts.</summary>
internal static class ConfigWarnings
{
    private const int NameLengthMax = 63;
    private const string DeploymentTable = "See https://www.consul.io/docs/internals/consensus.html#deployment-table";

    public static IEnumerable<string> All(AgentConfig config)
    {
        var name = config.Node.Name;
        if (name.Any(character => !char.IsAsciiLetterOrDigit(character) && character is not '-'))
        {
            yield return $"Node name {GoQuote.Quote(name)} will not be discoverable via DNS due to invalid characters. Valid characters include all alpha-numerics and dashes.";
        }
        else if (name.Length > NameLengthMax)
        {
            yield return $"Node name {GoQuote.Quote(name)} will not be discoverable via DNS due to it being too long. Valid lengths are between 1 and 63 bytes.";
        }

        foreach (var warning in Mode(config.Node).Concat(DescribeGaps(config)))
        {
            yield return warning;
        }

        if (config.Checks.EnableScripts && !config.Acl.Enabled && config.Http.AllowWriteFrom.Count == 0)
        {
            yield return "using enable-script-checks without ACLs and without allow_write_http_from is DANGEROUS, use enable-local-script-checks instead, see https://www.hashicorp.com/blog/protecting-consul-from-rce-risk-in-specific-configurations/";
        }

        if (config.Acl is { Enabled: false, Settings.DefaultPolicy: "deny" })
        {
            yield return "acl.default_policy = \"deny\" applies only to proxies that use xDS, because acl.enabled is not set. Every request to the API is allowed";
        }

        if (config.DevMode && config.Node.DataDirectory.Length > 0)
        {
            yield return "data_dir has no effect on where the state is kept: with -dev it is in memory";
        }

        if (config.Node.Server && config.Performance is { UsesStreams: true, ServesStreams: false })
        {
            yield return "use_streaming_backend = true requires rpc.enable_streaming on servers to work properly";
        }

        if (
            config.Ports.Https > 0
            && config.Tls.Https is { HasCertificate: false, AutoCertificate: AutoCertificateUse.Never }
        )
        {
            yield return "ports.https: no client can connect, because tls.https.cert_file and tls.https.key_file are not set";
        }

        foreach (var rule in config.Telemetry.PrefixRules.Where(static rule => !PrefixFilter.IsRule(rule)))
        {
            yield return rule.Length == 0
                ? "Cannot have empty filter rule in prefix_filter"
                : $"Filter rule must begin with either '+' or '-': {GoQuote.Quote(rule)}";
        }

        if (
            config.Node.Server
            && config.Connect is { Enabled: true, CA.Provider: not ("consul" or "vault") and var provider }
        )
        {
            yield return $"connect.ca_provider: Praetor has only the providers \"consul\" and \"vault\", and signs no certificates with {GoQuote.Quote(provider)}";
        }

        if (config.AutoEncrypt.AllowTls && !config.Tls.Rpc.VerifiesIncoming)
        {
            yield return "if auto_encrypt.allow_tls is turned on, tls.internal_rpc.verify_incoming should be enabled (either explicitly or via tls.defaults.verify_incoming). It is necessary to turn it off during a migration to TLS, but it should definitely be turned on afterwards.";
        }
    }

    private static IEnumerable<string> DescribeGaps(AgentConfig config)
    {
        if (config.Addresses.Client.Count == 0)
        {
            yield return "client_addr is empty, so DNS, HTTP and gRPC listen only where the addresses block sets an address";
        }

        if (config.Raw.Get(NodeKeys.Zone) != config.Node.Zone)
        {
            yield return "locality.zone has no effect without locality.region";
        }
    }

    private static IEnumerable<string> Mode(NodeConfig node)
    {
        if (node.BootstrapExpect == 1)
        {
            yield return "BootstrapExpect is set to 1; this is the same as Bootstrap mode.";
        }
        else if (node.BootstrapExpect == 2)
        {
            yield return $"bootstrap_expect = 2: A cluster with 2 servers will provide no failure tolerance. {DeploymentTable}";
        }
        else if (node.BootstrapExpect > 2 && node.BootstrapExpect % 2 == 0)
        {
            yield return $"bootstrap_expect is even number: A cluster with an even number of servers does not achieve optimum fault tolerance. {DeploymentTable}";
        }

        if (node.BootstrapExpect > 1)
        {
            yield return string.Create(
                CultureInfo.InvariantCulture,
                $"bootstrap_expect > 0: expecting {node.BootstrapExpect} servers"
            );
        }

        if (node.Bootstrap || node.BootstrapExpect == 1)
        {
            yield return "bootstrap = true: do not enable unless necessary";
        }
    }
}
