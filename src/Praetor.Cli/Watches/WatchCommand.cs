using System.Net;
using System.Text;
using System.Text.Json;
using Praetor.Cli.Kv;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Text;
using Praetor.Model.Json;
using Praetor.Model.Watches;
using Praetor.RestClient;
using Praetor.RestClient.ChangeStreams;
using Praetor.RestClient.Watches;

namespace Praetor.Cli.Watches;

/// <summary>Waits for changes and runs a command on each, or shows the present state: <c>watch</c>.</summary>
internal sealed class WatchCommand : ApiCommand
{
    private readonly GoFlag<string> _type;
    private readonly GoFlag<string> _key;
    private readonly GoFlag<string> _prefix;
    private readonly GoFlag<bool> _shell;
    private readonly GoFlag<string> _service;
    private readonly GoFlag<IReadOnlyList<string>> _tag;
    private readonly GoFlag<string> _passingOnly;
    private readonly GoFlag<string> _state;
    private readonly GoFlag<string> _name;
    private readonly GoFlag<string> _filter;
    private readonly GoFlag<bool> _stream;

    public WatchCommand()
        : base(HttpFlagKinds.Server)
    {
        _filter = Flags.AddString(
            "filter",
            "",
            "A filter expression that the results must match. The types key, keyprefix and event do not support filters."
        );
        _key = Flags.AddString("key", "", "The key to watch, for -type=key.");
        _name = Flags.AddString("name", "", "The name of the events to watch, for -type=event.");
        _passingOnly = Flags.AddString(
            "passingonly",
            "",
            "Pass true to include only instances whose checks are all passing, for -type=service."
        );
        _prefix = Flags.AddString("prefix", "", "The KV prefix to watch, for -type=keyprefix.");
        _service = Flags.AddString("service", "", "The service to watch, for -type=service and -type=checks.");
        _shell = Flags.AddBool("shell", true, "Runs the command in a shell. Pass -shell=false to run it directly.");
        _state = Flags.AddString("state", "", "The status of the checks to watch, for -type=checks.");
        _stream = Flags.AddBool(
            "stream",
            false,
            "Prints the events of the change stream, for -type=keyprefix and -type=service."
        );
        _tag = Flags.AddList("tag", "A tag that the instances must have, for -type=service. May be repeated.");
        _type = Flags.AddString(
            "type",
            "",
            "What to watch: key, keyprefix, services, nodes, service, checks or event."
        );
    }

    protected override string Usage => "praetor watch [options] [COMMAND...]";

    protected override string Description =>
        """
            Runs a command each time the watched data changes. The command receives the
            new data as JSON on standard input. If you pass no command, the current data
            is printed once.

            With -stream, the command prints the current data and then only the changes, as
            one line of JSON for each event. It resumes after a lost connection. The agent
            and all servers must run Praetor.

                $ praetor watch -type keyprefix -prefix app/ ./reload.sh
                $ praetor watch -type service -service web
                $ praetor watch -stream -type keyprefix -prefix app/
            """;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (_type.Value.Length == 0)
        {
            return FailWithHelp(context, "Watch type must be specified");
        }

        if (Query(out var fault) is not { } query)
        {
            return Fail(context, fault);
        }

        var hasFilter = _filter.IsSet || _tag.IsSet || _passingOnly.IsSet;
        if (_stream.Value && (query.Type is not ("keyprefix" or "service") || hasFilter || arguments.Count > 0))
        {
            return Fail(
                context,
                "-stream requires -type=keyprefix or -type=service, and cannot be used with a command, -filter, -tag or -passingonly."
            );
        }

        using var ended = new EndSignal(context, cancellationToken);
        try
        {
            return await RequestAsync(
                context,
                _stream.Value ? "Error reading the change stream" : "Error querying Consul agent",
                client =>
                {
                    if (_stream.Value)
                    {
                        return PrintEventsAsync(context, client, Report, ended.Token);
                    }

                    var reader = new WatchReader(client, query, Reading, context.Clock, Report);
                    return arguments.Count == 0
                        ? ShowAsync(context, reader, ended.Token)
                        : WatchAsync(context, reader, arguments, ended.Token);
                }
            );
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            // A signal is the normal end of a watch, not a failure.
            return ExitCodes.Success;
        }

        void Report(string failure)
        {
            context.Error.WriteFailure($"Watch (type: {query.Type}) errored: {failure}");
            context.Error.Flush();
        }
    }

    /// <summary>Builds the query from the flags. Returns null and an error text if they are invalid.</summary>
    private WatchQuery? Query(out string fault)
    {
        var parameters = new SortedList<string, object?>(StringComparer.Ordinal) { ["type"] = _type.Value };
        foreach (
            var (name, flag) in new[]
            {
                ("filter", _filter),
                ("key", _key),
                ("name", _name),
                ("prefix", _prefix),
                ("service", _service),
                ("state", _state),
            }
        )
        {
            if (flag.Value.Length > 0)
            {
                parameters[name] = flag.Value;
            }
        }

        if (_tag.Value.Count > 0)
        {
            parameters["tag"] = _tag.Value;
        }

        // In Consul, this flag is a string instead of a boolean.
        if (_passingOnly.Value.Length > 0)
        {
            if (GoNumber.ParseBool(_passingOnly.Value, out var isPassingOnly) is var wrong and not GoNumberFault.None)
            {
                fault =
                    $"Failed to parse passingonly flag: {GoNumber.Describe("ParseBool", _passingOnly.Value, wrong)}";
                return null;
            }

            parameters["passingonly"] = isPassingOnly;
        }

        var read = new WatchParameters(parameters);
        var query = WatchQuery.Read(read);
        fault = read.Fault ?? "";
        if (query?.Type is "connect_roots" or "connect_leaf" or "agent_service")
        {
            fault = $"Type {query.Type} is not supported in the CLI tool";
        }

        return fault.Length == 0 ? query : null;
    }

    private async Task<int> PrintEventsAsync(
        CommandContext context,
        ApiClient client,
        Action<string> report,
        CancellationToken cancellationToken
    )
    {
        // As in a watch without -stream, a leading slash is not part of the prefix.
        var prefix = KvText.WithoutSlash(_prefix.Value);
        var subject = _type.Value == "service" ? ("service", _service.Value) : ("prefix", prefix);
        await new ChangeStreamReader(client.Transport, [subject], context.Clock).FollowAsync(
            Print,
            ShouldResume,
            cancellationToken
        );
        return ExitCodes.Success;

        void Print(string type, JsonElement fields)
        {
            context.Output.WriteLine(
                $$"""{"Event":"{{JsonEncodedText.Encode(type)}}","Data":{{fields.GetRawText()}}}"""
            );
            context.Output.Flush();
        }

        bool ShouldResume(ApiException failure)
        {
            if (failure.Status is HttpStatusCode.BadRequest or HttpStatusCode.Forbidden or HttpStatusCode.NotFound)
            {
                return false;
            }

            report(failure.Message);
            return true;
        }
    }

    private static async Task<int> ShowAsync(
        CommandContext context,
        WatchReader reader,
        CancellationToken cancellationToken
    )
    {
        var data = await reader.ReadAsync(cancellationToken);
        context.Output.WriteLine(Encoding.UTF8.GetString(data.Encode(GoJson.Pretty)));
        return ExitCodes.Success;
    }

    /// <summary>Runs until the handler fails or the process ends.</summary>
    private async Task<int> WatchAsync(
        CommandContext context,
        WatchReader reader,
        IReadOnlyList<string> command,
        CancellationToken cancellationToken
    )
    {
        var handler = new CommandHandler(command, _shell.Value, isInAgent: false);
        var first = await reader.ReadAsync(cancellationToken);
        await foreach (var change in reader.ChangesAsync(first, cancellationToken))
        {
            if (await handler.RunAsync(change, cancellationToken) is { Failure: { } failure })
            {
                return Fail(context, $"Error executing handler: {failure}");
            }
        }

        return ExitCodes.Success;
    }
}
