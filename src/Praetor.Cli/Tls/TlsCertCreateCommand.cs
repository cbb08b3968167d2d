using System.Net;
using System.Security.Cryptography;
using Praetor.Certificates.Issuing;
using Praetor.Certificates.Pem;
using Praetor.Certificates.Trust;
using Praetor.Cli.Running;
using Praetor.Files;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Network;
using Praetor.RestClient;

namespace Praetor.Cli.Tls;

/// <summary>Issues a certificate for a server, a client agent or a user: <c>tls cert create</c>.</summary>
internal sealed class TlsCertCreateCommand : Command
{
    private const string DomainMark = "#DOMAIN#";
    private const string WarningOfServers = """
        ==> WARNING: Server Certificates grants authority to become a
            server and access all state in the cluster including root keys
            and all ACL tokens. Do not distribute them to production hosts
            that are not server nodes. Store them as securely as CA keys.
        """;

    // Bounds the search for an unused file number in the directory.
    private const int FilesMax = 10_000;

    private readonly GoFlag<string> _ca;
    private readonly GoFlag<string> _caKey;
    private readonly GoFlag<bool> _forServer;
    private readonly GoFlag<bool> _forClient;
    private readonly GoFlag<bool> _forUser;
    private readonly GoFlag<string> _datacenter;
    private readonly GoFlag<string> _domain;
    private readonly GoFlag<string> _node;
    private readonly GoFlag<long> _days;
    private readonly GoFlag<IReadOnlyList<string>> _names;
    private readonly GoFlag<IReadOnlyList<string>> _addresses;

    public TlsCertCreateCommand()
    {
        _names = Flags.AddList(
            "additional-dnsname",
            "An additional DNS name for the certificate. localhost is always included. May be repeated."
        );
        _addresses = Flags.AddList(
            "additional-ipaddress",
            "An additional IP address for the certificate. 127.0.0.1 is always included. May be repeated."
        );
        _ca = Flags.AddString("ca", $"{DomainMark}-agent-ca.pem", "The file with the CA's certificate.");
        _forUser = Flags.AddBool("cli", false, "Creates a certificate for the command line.");
        _forClient = Flags.AddBool("client", false, "Creates a certificate for a client agent.");
        _days = Flags.AddInteger("days", 365, "How many days the certificate is valid.");
        _datacenter = Flags.AddString("dc", "dc1", "The datacenter in the certificate's name.");
        _domain = Flags.AddString("domain", "consul", "The DNS domain of the cluster.");
        _caKey = Flags.AddString("key", $"{DomainMark}-agent-ca-key.pem", "The file with the CA's key.");
        _node = Flags.AddString("node", "", "Adds the name of this node to the certificate. Requires -server.");
        _forServer = Flags.AddBool("server", false, "Creates a certificate for a server.");
    }

    protected override string Usage => "praetor tls cert create [options]";

    protected override string Description =>
        """
            Creates a private key and a certificate. The certificate is signed by the CA
            that you created with "praetor tls ca create".

                $ praetor tls cert create -server
                $ praetor tls cert create -client
                $ praetor tls cert create -cli
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    ) => Task.FromResult(Create(context));

    private int Create(CommandContext context)
    {
        if (_ca.Value.Length == 0 || _caKey.Value.Length == 0)
        {
            return Fail(context, $"Please provide the {(_ca.Value.Length == 0 ? "ca" : "key")}");
        }

        if (new[] { _forServer, _forClient, _forUser }.Count(static flag => flag.Value) != 1)
        {
            return Fail(context, "Please provide either -server, -client, or -cli");
        }

        if (_node.Value.Length > 0 && !_forServer.Value)
        {
            return Fail(context, "-node requires -server");
        }

        if (CertificateDays.Validate(_days.Value) is { } fault)
        {
            return Fail(context, fault);
        }

        var addresses = new List<IPAddress>();
        foreach (var text in Trim(_addresses.Value))
        {
            if (!IPText.TryParse(text, out var address))
            {
                return Fail(context, $"-additional-ipaddress: invalid IP address: {text}");
            }

            addresses.Add(address);
        }

        if (FreeFiles() is not { } files)
        {
            return Fail(context, "Could not find a filename that doesn't already exist");
        }

        var caPath = ExpandPath(_ca);
        var keyPath = ExpandPath(_caKey);
        if (
            !TryRead(context, "Error reading CA", caPath, out var caPem)
            || !TryRead(context, "Error reading CA key", keyPath, out var keyPem)
        )
        {
            return ExitCodes.Failure;
        }

        if (_forServer.Value)
        {
            context.Output.WriteLine(WarningOfServers);
        }

        context.Output.WriteLine($"==> Using {caPath} and {keyPath}");
        try
        {
            using var ca = new AgentCA(KeyPair.FromPem(caPem, keyPem));
            using var certificate = ca.Issue(BuildOptions(addresses), context.Clock.GetUtcNow());
            files.Write(certificate);
        }
        catch (ArgumentException invalid)
        {
            return Fail(
                context,
                $"-dc, -domain, -node or -additional-dnsname gives an invalid DNS name: {invalid.Message}"
            );
        }
        catch (CryptographicException unusable)
        {
            return Fail(context, $"The CA in {caPath} and {keyPath} cannot be used: {unusable.Message}");
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return Fail(context, FileFailure.Opening(files.Certificate, failure));
        }

        context.Output.WriteLine($"==> Saved {files.Certificate}");
        context.Output.WriteLine($"==> Saved {files.Key}");
        return ExitCodes.Success;
    }

    private string Kind =>
        _forServer.Value ? "server"
        : _forClient.Value ? "client"
        : "cli";

    private CertificateOptions BuildOptions(List<IPAddress> addresses)
    {
        var name = $"{Kind}.{_datacenter.Value}.{_domain.Value}";
        // Agents verify the name server.DATACENTER.DOMAIN. Connections through mesh gateways verify the node's own
        // name.
        IEnumerable<string> ofNode = _node.Value.Length > 0 ? [$"{_node.Value}.{name}"] : [];
        return new CertificateOptions
        {
            Days = (int)_days.Value,
            CommonName = name,
            DnsNames = [.. Trim(_names.Value), .. ofNode, name, "localhost"],
            Addresses = _forUser.Value ? addresses : [.. addresses, IPAddress.Loopback],
            Purposes =
                _forServer.Value ? [CertificatePurpose.Server, CertificatePurpose.Client]
                : _forClient.Value ? [CertificatePurpose.Client, CertificatePurpose.Server]
                : [],
        };
    }

    private static IEnumerable<string> Trim(IEnumerable<string> values) =>
        values.Select(static it => it.Trim()).Where(static it => it.Length > 0);

    /// <summary>The files with the lowest number that is free; null if there is none.</summary>
    private CertificateFiles? FreeFiles() =>
        Enumerable
            .Range(0, FilesMax)
            .Select(number => $"{_datacenter.Value}-{Kind}-{_domain.Value}-{number}")
            .Select(static name => new CertificateFiles($"{name}.pem", $"{name}-key.pem"))
            .FirstOrDefault(static files => files.Existing is null);

    private string ExpandPath(GoFlag<string> flag) =>
        flag.Value.Replace(DomainMark, _domain.Value, StringComparison.Ordinal);

    private static bool TryRead(CommandContext context, string doing, string path, out string content)
    {
        try
        {
            content = HostFile.ReadAllText(path);
            return true;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            content = "";
            context.Error.WriteFailure($"{doing}: {FileFailure.Opening(path, failure)}");
            return false;
        }
    }
}
