using Praetor.Cli.Running;
using Praetor.Foundation.Text;
using Praetor.RestClient.Acl;

namespace Praetor.Cli.Kv;

/// <summary>Writes all entries below a prefix as JSON: <c>kv export</c>.</summary>
internal sealed class KvExportCommand()
    : ApiCommand(HttpFlagKinds.Server | HttpFlagKinds.Namespace | HttpFlagKinds.Partition)
{
    protected override string Usage => "praetor kv export [options] [PREFIX]";

    protected override string Description =>
        """
            Prints all KV entries that have the given prefix as JSON, with their flags and
            values. Use "kv import" to load the output. The command fails if the ACL token
            may read no key with the prefix.

                $ praetor kv export redis/ > redis.json
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (arguments.Count > 1)
        {
            return Task.FromResult(Fail(context, $"Too many arguments (expected 1, got {arguments.Count})"));
        }

        var prefix = KvText.WithoutSlash(arguments.Count == 0 ? "" : arguments[0]);
        return RequestAsync(
            context,
            "Error querying Consul agent",
            async client =>
            {
                var entries = await client.Kv.Exact.ListAsync(prefix, Reading, cancellationToken);
                if (entries.Value.Count == 0)
                {
                    await ListPermissions.RequireAsync(
                        new EmptyList([new RequiredRead("key", prefix.ToString(), IsPrefix: true)])
                        {
                            Datacenter = Reading.Datacenter,
                            IsFiltered = entries.IsFiltered,
                        },
                        hasToken: client.Transport.Secret.Length > 0,
                        request => client.Transport.SendAsync(request, cancellationToken)
                    );
                }

                // JSON has U+FFFD in place of each invalid byte, so different keys can arrive with one name.
                if (
                    entries.Value.CountBy(static it => it.Key).FirstOrDefault(static it => it.Value > 1) is
                    { Value: > 1 } shared
                )
                {
                    return Fail(
                        context,
                        $"Error! {shared.Value} keys are not valid UTF-8 and would all be exported as {GoQuote.Quote(shared.Key.ToString())}. "
                            + "Rename or delete these keys, or use \"praetor snapshot save\", which keeps their bytes"
                    );
                }

                context.Output.Write(ExportedEntry.Write(entries.Value));
                context.Output.Write("\n");
                return ExitCodes.Success;
            }
        );
    }
}
