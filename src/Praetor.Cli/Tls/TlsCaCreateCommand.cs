using Praetor.Certificates.Issuing;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.RestClient;

namespace Praetor.Cli.Tls;

/// <summary>Creates the CA that the agents of a cluster trust: <c>tls ca create</c>.</summary>
internal sealed class TlsCaCreateCommand : Command
{
    private readonly GoFlag<long> _days;
    private readonly GoFlag<string> _domain;
    private readonly GoFlag<string> _commonName;
    private readonly GoFlag<string> _cluster;
    private readonly GoFlag<bool> _isConstrained;
    private readonly GoFlag<IReadOnlyList<string>> _names;

    public TlsCaCreateCommand()
    {
        _names = Flags.AddList(
            "additional-name-constraint",
            "An additional DNS domain for which the CA may issue certificates. Use it with -name-constraint. May "
                + "be repeated."
        );
        _cluster = Flags.AddString("cluster-id", "", "The ID of the cluster, for the URI in the CA's certificate.");
        _commonName = Flags.AddString("common-name", "", "The common name. The default is generated.");
        _days = Flags.AddInteger("days", 1825, "How many days the CA is valid. 0 means 365.");
        _domain = Flags.AddString("domain", "consul", "The DNS domain of the cluster.");
        _isConstrained = Flags.AddBool(
            "name-constraint",
            false,
            "Lets the CA issue certificates only for localhost, the cluster's domain and the names given with "
                + "-additional-name-constraint. It cannot be changed later."
        );
    }

    protected override string Usage => "praetor tls ca create [options]";

    protected override string Description =>
        """
            Creates a certificate authority (CA) for TLS between the agents of a cluster.
            Copy the CA certificate to every agent. Store the private key securely. No
            agent needs that key.

                $ praetor tls ca create
                ==> Saved consul-agent-ca.pem
                ==> Saved consul-agent-ca-key.pem
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    ) => Task.FromResult(Create(context));

    private int Create(CommandContext context)
    {
        var domain = _domain.Value;
        var files = new CertificateFiles($"{domain}-agent-ca.pem", $"{domain}-agent-ca-key.pem");
        if (files.Existing is { } existing)
        {
            return Fail(context, $"{existing} already exists.");
        }

        if (CertificateDays.Validate(_days.Value) is { } fault)
        {
            return Fail(context, fault);
        }

        var options = new CAOptions
        {
            Days = _days.Value == 0 ? 365 : (int)_days.Value,
            HasConsulSubject = true,
            CommonName = _commonName.Value,
            PermittedNames = _isConstrained.Value ? [.. _names.Value, "localhost", domain] : [],
            Uri = _cluster.Value.Length > 0 ? $"spiffe://{_cluster.Value}.{domain}" : null,
        };
        try
        {
            using var ca = AgentCA.Create(options, context.Clock.GetUtcNow());
            files.Write(ca.Certificate);
        }
        catch (ArgumentException invalid)
        {
            return Fail(
                context,
                $"-domain or -additional-name-constraint gives an invalid DNS name: {invalid.Message}"
            );
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return Fail(context, FileFailure.Opening(files.Certificate, failure));
        }

        context.Output.WriteLine($"==> Saved {files.Certificate}");
        context.Output.WriteLine($"==> Saved {files.Key}");
        return ExitCodes.Success;
    }
}
