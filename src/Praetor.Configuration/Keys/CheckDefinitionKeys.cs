using Praetor.Configuration.Schema;
using Praetor.Foundation.Text;

namespace Praetor.Configuration.Keys;

/// <summary>The keys of a check in a file.</summary>
internal static class CheckDefinitionKeys
{
    private static readonly KeyGroup Keys = new();

    public static readonly ConfigKey<string> Id = Keys.Text(
            "id",
            "",
            "The ID of the check, which must be unique on the node. The default is the check's name."
        )
        .Alias("check_id")
        .HasEffect();

    public static readonly ConfigKey<string> Name = Keys.Text("name", "", "The display name of the check.").HasEffect();

    public static readonly ConfigKey<string> Notes = Keys.Text(
            "notes",
            "",
            "A free-form description of the check for operators."
        )
        .HasEffect();

    public static readonly ConfigKey<string> ServiceId = Keys.Text(
            "service_id",
            "",
            "The ID of the service instance that the check belongs to. Without it, the check applies to the whole node."
        )
        .HasEffect();

    public static readonly ConfigKey<string> Token = Keys.Text(
            "token",
            "",
            "The ACL token with which the agent registers the check."
        )
        .Secret()
        .HasEffect();

    public static readonly ConfigKey<string> Status = Keys.Text(
            "status",
            "",
            "The initial status: passing, warning or critical. The default is critical."
        )
        .HasEffect();

    public static readonly ConfigKey<IReadOnlyList<string>> Args = Keys.List(
            "args",
            "The command and arguments of a script check. Exit code 0 means passing, 1 means warning, and any "
                + "other code means critical."
        )
        .Alias("script_args")
        .HasEffect();

    public static readonly ConfigKey<string> Http = Keys.Text(
            "http",
            "",
            "The URL that an HTTP check requests. A 2xx status means passing, 429 means warning, and any other "
                + "status means critical."
        )
        .HasEffect();

    public static readonly ConfigKey<IReadOnlyDictionary<string, IReadOnlyList<string>>> Header = Keys.Lists(
            "header",
            "The request headers of an HTTP check."
        )
        .HasEffect();

    public static readonly ConfigKey<string> Method = Keys.Text(
            "method",
            "",
            "The request method of an HTTP check. The default is GET."
        )
        .HasEffect();

    public static readonly ConfigKey<string> Body = Keys.Text("body", "", "The request body of an HTTP check.")
        .HasEffect();

    public static readonly ConfigKey<bool> DisableRedirects = Keys.Bool(
            "disable_redirects",
            false,
            "Stops an HTTP check from following redirects."
        )
        .HasEffect();

    public static readonly ConfigKey<int> OutputMaxSize = Keys.Integer(
            "output_max_size",
            0,
            "The maximum size of the stored check output, in bytes. With 0, check_output_max_size applies."
        )
        .HasEffect();

    public static readonly ConfigKey<string> Tcp = Keys.Text("tcp", "", "The host:port to which a TCP check connects.")
        .HasEffect();

    public static readonly ConfigKey<bool> TcpUseTls = Keys.Bool(
            "tcp_use_tls",
            false,
            "Makes a TCP check connect with TLS."
        )
        .HasEffect();

    public static readonly ConfigKey<string> Udp = Keys.Text(
            "udp",
            "",
            "The host:port to which a UDP check sends a datagram."
        )
        .HasEffect();

    public static readonly ConfigKey<GoDuration> Interval = Keys.Duration(
            "interval",
            "0s",
            "How often the agent runs the check, such as 10s."
        )
        .HasEffect();

    public static readonly ConfigKey<string> DockerContainerId = Keys.Text(
            "docker_container_id",
            "",
            "The container in which a Docker check runs args."
        )
        .HasEffect();

    public static readonly ConfigKey<string> Shell = Keys.Text(
            "shell",
            "",
            "Is only stored, as in Consul. To use a shell in the container, name it in args."
        )
        .HasEffect();

    public static readonly ConfigKey<string> Grpc = Keys.Text(
            "grpc",
            "",
            "The host:port that a gRPC health check calls, optionally followed by /SERVICE."
        )
        .HasEffect();

    public static readonly ConfigKey<bool> GrpcUseTls = Keys.Bool(
            "grpc_use_tls",
            false,
            "Makes a gRPC check connect with TLS."
        )
        .HasEffect();

    public static readonly ConfigKey<string> TlsServerName = Keys.Text(
            "tls_server_name",
            "",
            "The name that the check expects in the target's TLS certificate."
        )
        .HasEffect();

    public static readonly ConfigKey<bool> TlsSkipVerify = Keys.Bool(
            "tls_skip_verify",
            false,
            "Disables the verification of the target's TLS certificate."
        )
        .HasEffect();

    public static readonly ConfigKey<string> AliasNode = Keys.Text(
            "alias_node",
            "",
            "The node whose health an alias check mirrors."
        )
        .HasEffect();

    public static readonly ConfigKey<string> AliasService = Keys.Text(
            "alias_service",
            "",
            "The ID of the service instance whose health an alias check mirrors."
        )
        .HasEffect();

    public static readonly ConfigKey<GoDuration> Timeout = Keys.Duration(
            "timeout",
            "0s",
            "How long one run of the check may take before it fails."
        )
        .Explain("0 means 30s for a command or a service of the operating system, and 10s for other checks.")
        .HasEffect();

    public static readonly ConfigKey<GoDuration> Ttl = Keys.Duration(
            "ttl",
            "0s",
            "Defines a time-to-live (TTL) check, which becomes critical if the application does not report its "
                + "status within this duration."
        )
        .HasEffect();

    public static readonly ConfigKey<string> H2Ping = Keys.Text(
            "h2ping",
            "",
            "The host:port to which the check sends an HTTP/2 ping."
        )
        .HasEffect();

    public static readonly ConfigKey<bool> H2PingUseTls = Keys.Bool(
            "h2ping_use_tls",
            true,
            "Makes an h2ping check connect with TLS."
        )
        .HasEffect();

    public static readonly ConfigKey<string> OSService = Keys.Text(
            "os_service",
            "",
            "The name of the operating system service to check."
        )
        .HasEffect();

    public static readonly ConfigKey<int> SuccessBeforePassing = Keys.Integer(
            "success_before_passing",
            0,
            "The number of consecutive successes after which the check becomes passing. A first run that succeeds "
                + "counts at once."
        )
        .HasEffect();

    public static readonly ConfigKey<int> FailuresBeforeWarning = Keys.Integer(
            "failures_before_warning",
            0,
            "The number of consecutive failures after which the status becomes warning. The default is "
                + "failures_before_critical."
        )
        .HasEffect();

    public static readonly ConfigKey<int> FailuresBeforeCritical = Keys.Integer(
            "failures_before_critical",
            0,
            "The number of consecutive failures after which the check becomes critical."
        )
        .HasEffect();

    public static readonly ConfigKey<GoDuration> DeregisterAfter = Keys.Duration(
            "deregister_critical_service_after",
            "0s",
            "Deregisters the service instance when the check has been critical for this long. 0 means never."
        )
        .HasEffect();

    public static ConfigSchema Schema { get; } = new(joinedNames: true, Keys);
}
