using Praetor.Dns.Messages;

namespace Praetor.Dns.Answers;

/// <summary>Serializes a planned response, and omits the records that do not fit. Not thread-safe.</summary>
/// <remarks>
/// 1. Limit the number of answer records.
/// 2. If the message is too long, keep only the additional records with the addresses of the answers' targets.
/// 3. If it is still too long, keep as many answer records as fit with their additional records.
/// 4. If the message is too long even without answer records, drop the authority section.
/// If step 1 has cut a 512-byte response, two or more records must also fit without compression, as in Consul. Some
/// forwarders expand the names and still apply the size limit.
/// </remarks>
internal sealed class ResponseAssembly(DnsSettings settings)
{
    private const ushort Response = 0x8000;
    private const ushort Authoritative = 0x0400;
    private const ushort Truncated = 0x0200;
    private const ushort RecursionDesired = 0x0100;
    private const ushort RecursionAvailable = 0x0080;
    private const ushort CheckingDisabled = 0x0010;
    private const ushort OpcodeMask = 0x7800;
    private const ushort ClientSubnetOption = 8;

    private readonly NameTable _names = new();

    /// <summary>Writes the response and returns its length in bytes.</summary>
    /// <param name="query">The client's query.</param>
    /// <param name="plan">The records before truncation.</param>
    /// <param name="limits">The maximum record count and size.</param>
    /// <param name="buffer">Receives the response.</param>
    public int Write(in QueryMessage query, ResponsePlan plan, ResponseLimits limits, Span<byte> buffer)
    {
        buffer = buffer[..Math.Min(buffer.Length, limits.SizeMax)];

        // 1. Limit the number of answer records.
        var count = Math.Min(plan.AnswerCount, limits.AnswersMax);
        var part = new Part(count, count < plan.AnswerCount, HasOptionalExtras: true, HasAuthority: true)
        {
            MustFitInFull = count < plan.AnswerCount && limits.IsDefaultSize && !settings.DisableCompression,
        };
        if (TryWrite(query, plan, part, buffer, out var length))
        {
            return length;
        }

        // 2. Drop the optional records. As in Consul, losing only the metadata of SRV targets is no truncation.
        part = part with
        {
            IsCut = part.IsCut || plan.HasFreeExtras,
            HasOptionalExtras = false,
        };
        if (TryWrite(query, plan, part, buffer, out length))
        {
            return length;
        }

        // 3. Find the largest count that fits by binary search. It lies between fits and fails - 1.
        part = part with
        {
            IsCut = true,
        };
        var (fits, fails) = (0, count);
        while (fails - fits > 1)
        {
            var middle = fits + ((fails - fits) / 2);
            if (TryWrite(query, plan, part with { Answers = middle }, buffer, out _))
            {
                fits = middle;
            }
            else
            {
                fails = middle;
            }
        }

        part = part with { Answers = fits };
        if (TryWrite(query, plan, part, buffer, out length))
        {
            return length;
        }

        // 4. Drop the authority section. The header and the question always fit.
        TryWrite(query, plan, part with { HasAuthority = false }, buffer, out length);
        return length;
    }

    /// <summary>Writes a header-only response to a malformed or unsupported query, and returns its length.</summary>
    public static int WriteRejection(in QueryMessage query, ResponseCode code, Span<byte> buffer)
    {
        var writer = new MessageWriter(buffer, null);
        writer.UInt16(query.Id);
        writer.UInt16((ushort)(Response | (query.Flags & (OpcodeMask | RecursionDesired)) | (int)code));
        writer.UInt32(0);
        writer.UInt32(0);
        return writer.Length;
    }

    private bool TryWrite(in QueryMessage query, ResponsePlan plan, in Part part, Span<byte> buffer, out int length) =>
        (
            part is not { MustFitInFull: true, Answers: > 1 }
            || TryWrite(query, plan, part, names: null, buffer, out length)
        ) && TryWrite(query, plan, part, settings.DisableCompression ? null : _names, buffer, out length);

    private bool TryWrite(
        in QueryMessage query,
        ResponsePlan plan,
        in Part part,
        NameTable? names,
        Span<byte> buffer,
        out int length
    )
    {
        names?.Begin();
        var writer = new MessageWriter(buffer, names);
        WriteHeader(query, plan, part, ref writer);
        writer.Name(query.Name);
        writer.Bytes(query.Question[query.Name.Length..]);
        var asked = query.Name;
        var single = Math.Min(part.Answers, plan.Answers.Length);
        foreach (ref readonly var record in plan.Answers[..single])
        {
            record.Write(ref writer, asked);
        }

        plan.Addresses.Write(ref writer, asked, part.Answers - single);
        if (part.HasAuthority)
        {
            foreach (ref readonly var record in plan.Authority)
            {
                record.Write(ref writer, query.Name);
            }
        }

        var extras = WriteExtras(query, plan, part, ref writer);
        writer.Patch(10, extras);
        length = writer.Length;
        return !writer.IsOverflown;
    }

    private void WriteHeader(in QueryMessage query, ResponsePlan plan, in Part part, ref MessageWriter writer)
    {
        var flags =
            Response
            | (query.Flags & (RecursionDesired | CheckingDisabled))
            | (plan.IsAuthoritative ? Authoritative : 0)
            | (plan.IsRecursive ? RecursionAvailable : 0)
            | (part.IsCut && settings.EnableTruncate ? Truncated : 0)
            | (int)plan.Code;
        writer.UInt16(query.Id);
        writer.UInt16((ushort)flags);
        writer.UInt16(1);
        writer.UInt16((ushort)part.Answers);
        writer.UInt16((ushort)(part.HasAuthority ? plan.Authority.Length : 0));
        writer.UInt16(0);
    }

    private static ushort WriteExtras(in QueryMessage query, ResponsePlan plan, in Part part, ref MessageWriter writer)
    {
        ushort count = 0;
        foreach (ref readonly var extra in plan.Extras)
        {
            if (IsWanted(extra, plan, part))
            {
                extra.Record.Write(ref writer, query.Name);
                count++;
            }
        }

        if (query.HasEdns && plan.HasEdns)
        {
            WriteEdns(query, plan.DependsOnClient, ref writer);
            count++;
        }

        return count;
    }

    /// <summary>
    /// Whether to write an additional record. A truncated response keeps only those for the targets of its remaining
    /// answer records.
    /// </summary>
    private static bool IsWanted(in (Record Record, int Answer) extra, ResponsePlan plan, in Part part)
    {
        if (extra.Answer == ResponsePlan.AllAnswers)
        {
            return part.HasOptionalExtras;
        }

        return extra.Answer < part.Answers
            && (extra.Record.Type != RecordType.Txt || part is { HasOptionalExtras: true, IsCut: false })
            && (!part.IsCut || plan.Answers[extra.Answer].Name.AsSpan().SequenceEqual(extra.Record.Owner));
    }

    private static void WriteEdns(in QueryMessage query, bool dependsOnClient, ref MessageWriter writer)
    {
        writer.Byte(0);
        writer.UInt16((ushort)RecordType.Opt);
        writer.UInt16(query.UdpSize);
        writer.UInt32(0);
        if (query.ClientSubnet.Length == 0)
        {
            writer.UInt16(0);
            return;
        }

        // Echo the client's family and source prefix. A scope of 0 means that the response is valid for all clients
        // (RFC 7871 section 7.2.1).
        writer.UInt16((ushort)(4 + query.ClientSubnet.Length));
        writer.UInt16(ClientSubnetOption);
        writer.UInt16((ushort)query.ClientSubnet.Length);
        writer.Bytes(query.ClientSubnet[..3]);
        writer.Byte(dependsOnClient ? query.ClientSubnet[2] : (byte)0);
        writer.Bytes(query.ClientSubnet[4..]);
    }

    private readonly record struct Part(
        int Answers,
        bool IsCut,
        bool HasOptionalExtras,
        bool HasAuthority,
        bool MustFitInFull = false
    );
}
