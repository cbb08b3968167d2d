using System.Diagnostics.CodeAnalysis;
using Praetor.Foundation.Interpolation;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.PreparedQueries;

namespace Praetor.State.PreparedQueries;

/// <summary>
/// A prepared query that matches every name with its own name as a prefix. Its service fields may contain expressions
/// that use parts of the requested name.
/// </summary>
public sealed class QueryTemplate
{
    /// <summary>The error for a template that exceeds its step budget. Consul has no such limit.</summary>
    public const string TooLarge = "The template or the name is too long for so many expressions";

    /// <summary>The error for a decimal fraction in a template, which Consul supports.</summary>
    public const string UsesFraction = "Praetor does not support decimal fractions in the expressions of a template";

    // Limits the characters that one rendering reads and writes, which takes at most 20 ms. This allows thousands of
    // expressions with the longest DNS name. Without a limit, a rendering could use gigabytes, even in the apply loop.
    private const int RenderStepsMax = 1024 * 1024;

    // The base cost of each string, even one without expressions.
    private const int TextSteps = 16;

    // Limits the input of the regular expression, because any client may execute a template. This is sixteen times the
    // longest DNS name.
    private const int MatchedLengthMax = 4096;

    // Limits the name's length times the regular expression's size, so that a match takes at most 20 ms. The longest
    // DNS name allows 1,000 instructions, and the examples in Consul's documentation have 30.
    private const int MatchStepsMax = 256 * 1024;

    private readonly PreparedQuery _query;
    private readonly GoPattern? _pattern;

    private QueryTemplate(PreparedQuery query, GoPattern? pattern)
    {
        _query = query;
        _pattern = pattern;
    }

    /// <summary>About how much memory its regular expression takes.</summary>
    public int PatternBytes => 10 * (_pattern?.Work ?? 0);

    /// <summary>
    /// Compiles a template, or returns Consul's error text. The result must be the same on every server that applies
    /// the log.
    /// </summary>
    public static bool TryRead(
        PreparedQuery query,
        [NotNullWhen(true)] out QueryTemplate? template,
        [NotNullWhen(false)] out string? fault
    )
    {
        template = null;
        if (query.Template.Type != QueryTemplateOptions.NamePrefixMatch)
        {
            fault = $"Bad Template.Type '{query.Template.Type}'";
            return false;
        }

        GoPattern? pattern = null;
        if (query.Template.Regexp.Length > 0 && !GoPattern.TryRead(query.Template.Regexp, out pattern, out var error))
        {
            fault = $"Bad Regexp: {error}";
            return false;
        }

        var read = new QueryTemplate(query, pattern);
        if (!read.TryRender("", "", out _, out fault))
        {
            return false;
        }

        template = read;
        return true;
    }

    /// <summary>Renders the query for a requested name.</summary>
    /// <param name="name">The requested name.</param>
    /// <param name="segment">The network segment of the agent that was asked.</param>
    /// <param name="rendered">The query.</param>
    /// <param name="fault">The error text if rendering fails.</param>
    public bool TryRender(
        string name,
        string segment,
        [NotNullWhen(true)] out PreparedQuery? rendered,
        [NotNullWhen(false)] out string? fault
    )
    {
        if (
            _pattern is not null
            && name.Length > Math.Min(MatchedLengthMax, MatchStepsMax / Math.Max(1, _pattern.Size))
        )
        {
            (rendered, fault) = (null, "The name is too long for a template with a regular expression");
            return false;
        }

        var budget = new StepBudget(RenderStepsMax);
        var renderer = new Renderer(BuildScope(name, segment) with { Budget = budget }, budget);
        var service = renderer.Service(_query.Service);
        if (_query.Template.RemoveEmptyTags)
        {
            service = service with { Tags = [.. (service.Tags ?? []).Where(static tag => tag.Length > 0)] };
        }

        fault = budget.IsExhausted ? TooLarge : renderer.Fault ?? renderer.Unsupported;
        rendered = fault is null ? _query with { Service = service } : null;
        return rendered is not null;
    }

    private InterpolationScope BuildScope(string name, string segment)
    {
        var groups = _pattern?.Groups(name) ?? [];
        return new InterpolationScope(
            new SortedList<string, string>(StringComparer.Ordinal)
            {
                ["name.full"] = name,
                ["name.prefix"] = _query.Name,
                ["name.suffix"] = name[Math.Min(_query.Name.Length, name.Length)..],
                ["agent.segment"] = segment,
            },
            new SortedList<string, Func<long, string>>(StringComparer.Ordinal)
            {
                ["match"] = number => number >= 0 && number < groups.Count ? groups[(int)number] : "",
            }
        );
    }

    /// <summary>Renders each string of a service query, until an error occurs or the budget is used up.</summary>
    private sealed class Renderer(InterpolationScope scope, StepBudget budget)
    {
        public string? Fault { get; private set; }

        /// <summary>
        /// This error does not stop the rendering, because a later string may have an error that Consul reports too.
        /// </summary>
        public string? Unsupported { get; private set; }

        public ServiceQuery Service(ServiceQuery service) =>
            service with
            {
                Service = Text("Service", service.Service),
                SamenessGroup = Text("SamenessGroup", service.SamenessGroup),
                Failover = service.Failover with
                {
                    Datacenters = List("Failover.Datacenters", service.Failover.Datacenters),
                    Targets = Targets(service.Failover.Targets),
                },
                IgnoreCheckIDs = List("IgnoreCheckIDs", service.IgnoreCheckIDs),
                Near = Text("Near", service.Near),
                Tags = List("Tags", service.Tags),
                NodeMeta = Map("NodeMeta", service.NodeMeta),
                ServiceMeta = Map("ServiceMeta", service.ServiceMeta),
                Peer = Text("Peer", service.Peer),
            };

        private QueryFailoverTarget[]? Targets(IReadOnlyList<QueryFailoverTarget>? targets) =>
            targets
                ?.Select(
                    (target, i) =>
                        target with
                        {
                            Peer = Text($"Failover.Targets[{i}].Peer", target.Peer),
                            Datacenter = Text($"Failover.Targets[{i}].Datacenter", target.Datacenter),
                        }
                )
                .ToArray();

        private string[]? List(string field, IReadOnlyList<string>? texts) =>
            texts?.Select((text, i) => Text($"{field}[{i}]", text)).ToArray();

        private WireMap<string>? Map(string field, IReadOnlyDictionary<string, string>? pairs) =>
            pairs is null
                ? null
                : WireMap.FromArrays(
                    pairs.Keys.ToArray(),
                    pairs.Select(pair => Text($"{field}[{pair.Key}]", pair.Value)).ToArray()
                );

        private string Text(string field, string text)
        {
            // This is a hot path, and nearly all strings have no expressions.
            var isPlain = !text.Contains("${", StringComparison.Ordinal);
            if (Fault is not null || !budget.TrySpend(TextSteps + text.Length) || isPlain)
            {
                return text;
            }

            if (InterpolatedText.TryRender(text, scope, out var rendered, out var fault))
            {
                return rendered;
            }

            if (fault == InterpolationFault.Fraction)
            {
                Unsupported = UsesFraction;
                return "";
            }

            Fault = $"Bad {(fault.IsSyntax ? "format" : "evaluation for")} '{text}' in Service.{field}: {fault.Text}";
            return "";
        }
    }
}
