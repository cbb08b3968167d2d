using System.Text.Json.Nodes;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Enforcement;

/// <summary>
/// HTTP requests with a token. A call is written <c>GET /path</c>; bodies have single quotes in place of double ones.
/// </summary>
internal static class TokenRequests
{
    public const string Management = "5ec7e700-0000-4000-8000-000000000001";

    extension(AgentProcess agent)
    {
        public async Task<Reply> SendAsync(string token, string call, string body = "")
        {
            using var response = await agent.OpenAsync(token, call, body);
            if (response.Content.Headers.ContentType?.MediaType == "text/event-stream")
            {
                using var events = new EventStream(response);
                return new Reply(200, string.Concat(await events.ReadUntilAsync("synced")), IsFiltered: false);
            }

            var isStream = response.IsSuccessStatusCode && response.Content.Headers.ContentType is null;
            return new Reply(
                (int)response.StatusCode,
                isStream ? "" : await response.Content.ReadAsStringAsync(),
                response.Headers.Contains("X-Consul-Results-Filtered-By-ACLs")
            );
        }

        public async Task<HttpResponseMessage> OpenAsync(string token, string call, string body = "")
        {
            var words = call.Split(' ');
            var target = new Uri(
                $"http://127.0.0.1:{agent.HttpPort}{words[1]}",
                new UriCreationOptions { DangerousDisablePathAndQueryCanonicalization = true }
            );
            using var request = new HttpRequestMessage(new HttpMethod(words[0]), target);
            request.Headers.Add("X-Consul-Token", token);
            request.Content = body.Length > 0 ? new StringContent(body.Replace('\'', '"')) : null;
            return await agent.Http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
        }

        /// <summary>A request with the management token that must succeed.</summary>
        public async Task<Reply> ManageAsync(string call, string body = "")
        {
            var reply = await agent.SendAsync(Management, call, body);
            Assert.True(reply.Status == 200, $"{call}: {reply}");
            return reply;
        }

        public Task<Reply> UntilAsync(string token, string call, Func<Reply, bool> isWanted, string body = "") =>
            Eventually.HoldsAsync(
                $"{call} has the expected response",
                () => agent.SendAsync(token, call, body),
                isWanted
            );

        /// <summary>
        /// A token with one policy. Each permission is <c>resource:level</c> or <c>resource:level:name</c>; <c>*</c>
        /// ends a prefix.
        /// </summary>
        public async Task<IssuedToken> IssueAsync(params IEnumerable<string> permissions)
        {
            var policy = (await agent.ManageAsync("PUT /v1/acl/policy", BuildPolicy(permissions)))["ID"];
            var token = await agent.ManageAsync("PUT /v1/acl/token", $"{{'Policies':[{{'ID':'{policy}'}}]}}");
            return new IssuedToken(token["SecretID"], token["AccessorID"], policy);
        }

        public Task ChangeAsync(IssuedToken token, params IEnumerable<string> permissions) =>
            agent.ManageAsync($"PUT /v1/acl/policy/{token.Policy}", BuildPolicy(permissions));

        public Task RevokeAsync(IssuedToken token) => agent.ManageAsync($"DELETE /v1/acl/token/{token.Accessor}");
    }

    public static JsonObject Json(string text) => JsonNode.Parse(text.Replace('\'', '"'))!.AsObject();

    private static string BuildPolicy(IEnumerable<string> permissions) =>
        new JsonObject
        {
            ["Name"] = $"p{Guid.NewGuid():N}",
            ["Rules"] = string.Join('\n', permissions.Select(BuildRule)),
        }.ToJsonString();

    private static string BuildRule(string right) =>
        right.Split(':') switch
        {
            ["intention", var level, var name] => BuildRule($"service:deny:{name}")
                .Replace("}", $"intentions = \"{level}\" }}", StringComparison.Ordinal),
            [var resource, var level] => $"{resource} = \"{level}\"",
            [var resource, var level, [.. var prefix, '*']] =>
                $"{resource}_prefix \"{prefix}\" {{ policy = \"{level}\" }}",
            [var resource, var level, var name] => $"{resource} \"{name}\" {{ policy = \"{level}\" }}",
            _ => throw new ArgumentException(right),
        };
}

internal sealed record IssuedToken(string Secret, string Accessor, string Policy);
