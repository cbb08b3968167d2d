using CsCheck;
using Praetor.Dns.Messages;
using Praetor.Dns.Tests.Fakes;
using Xunit;

namespace Praetor.Dns.Tests.Messages;

public sealed class ReplyMessageTests
{
    private static readonly byte[] Question = Client.Query("www.example.org", RecordType.A);

    [Fact]
    public void Records_are_read_with_their_names_in_full()
    {
        var records = ReplyMessage.AnswerSection(Reply.ToHosts(Question));

        Assert.Equal(Reply.Types, records.Select(static it => it.Type));
        Assert.Equal(DnsName.FromText("www.example.org"), records[0].Owner);
        Assert.Equal(DnsName.FromText("host.example.org"), records[0].Name);
        Assert.Equal(DnsName.FromText("host.example.org"), records[2].Owner);
        Assert.Equal([192, 0, 2, 7], records[2].Data);
        Assert.Equal(60u, records[2].Ttl);
    }

    [Theory]
    [InlineData(0, 1)] // another ID
    [InlineData(2, 0x01)] // a question
    [InlineData(5, 2)] // two questions
    [InlineData(13, (byte)'x')] // another name
    [InlineData(30, 28)] // another type
    public void Reply_that_does_not_match_the_query_is_rejected(int position, byte value)
    {
        var reply = Reply.ToHosts(Question);
        Assert.True(ReplyMessage.Answers(reply, Question));
        Assert.True(ReplyMessage.Answers(Reply.ToHosts(Client.Query("WWW.Example.org", RecordType.A)), Question));

        reply[position] = value;

        Assert.False(ReplyMessage.Answers(reply, Question));
        Assert.False(ReplyMessage.Answers(reply.AsSpan(0, 20), Question));
    }

    [Theory]
    [InlineData(5, true)]
    [InlineData(3, false)]
    [InlineData(0, false)]
    public void Only_a_failure_may_omit_the_question(byte code, bool isError)
    {
        byte[] reply = [Question[0], Question[1], 0x80, code, 0, 0, 0, 0, 0, 0, 0, 0];

        Assert.Equal(isError, ReplyMessage.IsErrorWithoutQuestion(reply, Question));
    }

    /// <summary>Bug: thousands of names behind a chain of thousands of pointers took 0.3 s for one response.</summary>
    [Fact]
    public void Name_with_more_pointers_than_labels_is_not_read()
    {
        List<byte> reply = [0, 0, 0x81, 0x80, 0, 1, 0, 200, 0, 0, 0, 0, 1, (byte)'a', 0, 0, 1, 0, 1];
        for (var (left, target) = (200, 12); left > 0; left--)
        {
            // The owner points to that of the record before it.
            var start = reply.Count;
            reply.AddRange([
                (byte)(0xc0 | (target >> 8)),
                (byte)(target & 0xff),
                0,
                1,
                0,
                1,
                0,
                0,
                0,
                0,
                0,
                4,
                10,
                0,
                0,
                1,
            ]);
            target = start;
        }

        Assert.Equal(127, ReplyMessage.AnswerSection([.. reply]).Count);
    }

    /// <summary>
    /// Goal: no recursor can make the reader fail or run without end. Method: change and cut a good response.
    /// </summary>
    [Fact]
    public void Parsing_a_damaged_response_throws_no_exception()
    {
        var good = Reply.ToHosts(Question);
        Gen.Select(
                Gen.Select(Gen.Int[Question.Length, good.Length - 1], Gen.Byte).Array[0, 6],
                Gen.Int[Question.Length, good.Length]
            )
            .Sample(
                (changes, length) =>
                {
                    var damaged = good.ToArray();
                    foreach (var (position, value) in changes)
                    {
                        damaged[position] = value;
                    }

                    Assert.InRange(ReplyMessage.AnswerSection(damaged.AsSpan(0, length)).Count, 0, 4);
                },
                iter: 100_000
            );
    }
}
