using System.Text;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.RestClient;

namespace Praetor.Cli.Peerings;

/// <summary>
/// The base of the <c>peering</c> subcommands. It validates the required flags and the output format, and connects to
/// the agent.
/// </summary>
internal abstract class PeeringCommand() : ApiCommand(HttpFlagKinds.Server | HttpFlagKinds.Partition)
{
    private readonly List<(string Name, GoFlag<string> Flag)> _required = [];
    private GoFlag<string>? _format;

    /// <summary>The prefix of the error message for a failed request.</summary>
    protected abstract string Failure { get; }

    protected bool WritesJson => _format?.Value == "json";

    /// <summary>Asks the agent, and returns the output without its last line end.</summary>
    /// <exception cref="CommandException">There is nothing to show.</exception>
    protected abstract Task<string> OutputAsync(ApiClient client, CancellationToken cancellationToken);

    protected sealed override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (_required.Find(static it => it.Flag.Value.Length == 0).Name is { } missing)
        {
            return Task.FromResult(Fail(context, $"Missing the required -{missing} flag"));
        }

        if (_format?.Value is not (null or "pretty" or "json"))
        {
            return Task.FromResult(Fail(context, "Invalid format, valid formats are {pretty|json}"));
        }

        return RequestAsync(
            context,
            Failure,
            async client =>
            {
                context.Output.WriteLine(await OutputAsync(client, cancellationToken));
                return ExitCodes.Success;
            }
        );
    }

    protected GoFlag<string> AddName() => AddRequired("name", "This cluster's name for the peer. Required.");

    protected GoFlag<string> AddRequired(string name, string help)
    {
        var flag = Flags.AddString(name, "", help);
        _required.Add((name, flag));
        return flag;
    }

    protected void AddFormat() =>
        _format = Flags.AddString("format", "pretty", "The format of the output, pretty or json.");

    protected GoFlag<IReadOnlyDictionary<string, string>> AddMeta() =>
        Flags.AddMap("meta", "Metadata of the peering, as key=value. May be given several times.");

    protected static string DecodeUtf8(byte[] json) => Encoding.UTF8.GetString(json);
}
